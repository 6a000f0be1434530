// Fills the three cards of the set-up's last step, and the view behind each.
import { load } from './page.js';

// The year and the stress test of a larger fleet take long, so they wait for their button.
const UNASKED_MACHINES_MAX = 1000;
// The answers describe the fleet that would be created, so the options of a rehearsal do not apply.
const FIELDS = ['files', 'setup', 'mapping', 'group', 'spelling'];
const options = document.getElementById('rehearse');
const answers = () => document.getElementById('answers');
// node-simulator runs one of each kind at a time, so a request waits for the one that it replaces.
const running = new Map();

async function fill(card, view) {
  const body = new FormData();
  [...new FormData(options)].filter(([name]) => FIELDS.includes(name)).forEach(field => body.append(...field));
  body.set('assumeHotpatching', 'assume' in answers().dataset);
  const { page } = await load(`/start/answers/${card.dataset.answer}`, { method: 'POST', body }).catch(() => ({}));
  if (card.isConnected) {
    const summary = page?.querySelector('[data-summary], .trouble > p') ?? new Text(document.getElementById('setup').dataset.failed);
    const whole = page?.querySelector('[data-page]');
    card.querySelector('.summary').replaceChildren(summary);
    view.replaceChildren(whole ?? summary.cloneNode(true));
    if (whole) {
      card.dataset.state = 'ready';
    } else {
      delete card.dataset.state;
    }
  }
}

export function requestAnswer(name) {
  const card = document.querySelector(`[data-answer=${name}]:not([data-state])`);
  if (card) {
    const view = document.querySelector(`[data-view=${name}]`);
    const summary = card.querySelector('.summary');
    card.dataset.state = 'busy';
    summary.replaceChildren();
    view.replaceChildren(summary.dataset.busy);
    running.set(name, Promise.resolve(running.get(name)).then(() => card.isConnected && fill(card, view)));
  }
}

export function showAnswers() {
  if (answers()) {
    options.elements.assumeHotpatching.checked = 'assume' in answers().dataset;
    requestAnswer('nights');
    if (answers().dataset.machines <= UNASKED_MACHINES_MAX) {
      requestAnswer('savings');
      requestAnswer('failures');
    }
  }
}

// As a file, because it can exceed the limit of a field.
options.addEventListener('formdata', ({ formData }) => {
  if (answers()?.dataset.fleetFile) {
    formData.set('setup', new File([answers().dataset.fleetFile], 'setup.yaml'));
  }
});
document.addEventListener('click', ({ target }) => {
  if (target.matches('[data-answer] > p > button')) {
    requestAnswer(target.closest('[data-answer]').dataset.answer);
  }
});
