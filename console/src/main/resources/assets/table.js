// The screen that shows the user's table: its dialogs, the answers that its fields give, and the user's place in it.
const byId = id => document.getElementById(id);
const all = selector => [...document.querySelectorAll(`#step ${selector}`)];

export const isInDialog = () => all('dialog[open]').length > 0;

function isChanged(field) {
  if (field.type === 'checkbox') {
    return field.checked !== field.defaultChecked;
  }
  if (field.options) {
    return field.selectedIndex !== Math.max(0, [...field.options].findIndex(option => option.defaultSelected));
  }
  return field.value.trim() !== '';
}

// The last equals sign of an answer separates the value from its meaning.
const meaning = field => field.options ? field.value : field.value.replaceAll('=', ' ').trim();

// Only what the user has changed is an answer. Everything else stays a guess, or follows what the fleet remembers.
export function tableAnswers() {
  return [
    ...all('[data-choice]').filter(isChanged).map(field => ['answer', field.dataset.choice + meaning(field)]),
    ...all('[data-rows]').filter(isChanged).map(box => [box.checked ? 'leaveOut' : 'keep', box.value]),
  ];
}

// Returns a function that puts the user back where they are now, after the screen has been replaced.
export function savePlace() {
  const focused = document.activeElement;
  const { selectionStart, selectionEnd } = focused;
  const folds = all('details[id]').map(({ id, open }) => [id, open]);
  const scrolled = all('.sheet').map(({ id, scrollLeft, scrollTop }) => [id, scrollLeft, scrollTop]);
  return () => {
    folds.forEach(([id, open]) => byId(id)?.toggleAttribute('open', open));
    scrolled.forEach(([id, left, top]) => byId(id)?.scrollTo(left, top));
    // A cell that has been explained is no longer a button, so the button of its column takes over.
    const successor = byId(focused.id) ?? byId(focused.id.replace(/-value-.*/, '-open')) ?? byId('step');
    successor.focus({ preventScroll: true });
    if (successor.id === focused.id && Number.isInteger(selectionStart)) {
      successor.setSelectionRange(selectionStart, selectionEnd);
    }
  };
}

// A guess without a question is corrected in the list above its column.
function showColumn(id) {
  byId(id).closest('th').scrollIntoView({ block: 'nearest', inline: 'center' });
  (byId(`${id}-open`) ?? byId(id)).focus();
  byId(`${id}-dialog`)?.showModal();
}

document.addEventListener('click', ({ target }) => {
  if (target.dataset.opens) {
    const wanted = byId(target.dataset.opens);
    wanted.closest('dialog').showModal();
    if (wanted.matches('select')) {
      wanted.focus();
    }
  } else if (target.dataset.finds) {
    showColumn(target.dataset.finds);
  } else if ('closes' in target.dataset) {
    target.closest('dialog').close();
  } else if (target.id === 'leave-out-all') {
    all('[data-doubtful]').forEach(box => box.checked = true);
    byId('omissions').dispatchEvent(new Event('close'));
  }
});
// Enter would otherwise go on to the next screen.
document.addEventListener('keydown', event => {
  if (event.key === 'Enter' && event.target.matches('#step dialog input')) {
    event.preventDefault();
    event.target.closest('dialog').close();
  }
});
// A field that is folded away could not say why it stops the form.
document.addEventListener('invalid', ({ target }) => target.closest('#step details')?.toggleAttribute('open', true), true);
