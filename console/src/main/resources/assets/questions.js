// Shows the questions of a step of the guided setup one at a time. The step can be sent only after the last one.
const byId = id => document.getElementById(id);
const questions = () => [...document.querySelectorAll('#step > :not([hidden]) [data-question]')];

export function showQuestion(place) {
  const all = questions();
  if (all.length < 2) {
    byId('next-question')?.remove();
    return;
  }
  const last = place === all.length - 1;
  all.forEach((question, index) => question.hidden = index !== place);
  // Enter presses the first button that submits, even if it is hidden.
  Object.assign(byId('next-question'), { hidden: last, type: last ? 'button' : 'submit' });
  byId('after-questions').hidden = !last;
  byId('previous-question').hidden = place === 0;
  byId('before-questions')?.toggleAttribute('hidden', place > 0);
  byId('question-count').textContent = `${place + 1} / ${all.length}`;
}

document.addEventListener('click', event => {
  const move = { 'next-question': 1, 'previous-question': -1 }[event.target.id];
  if (move) {
    event.preventDefault();
    const all = questions();
    const place = all.findIndex(question => !question.hidden);
    if (move < 0 || [...all[place].elements].every(field => field.reportValidity())) {
      showQuestion(place + move);
      all[place + move].tabIndex = -1;
      all[place + move].focus();
    }
  }
});
