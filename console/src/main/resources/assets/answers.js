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
// By card, the path of its page, until that is requested.
const missingPages = new WeakMap();

function enqueue(card, request) {
  const name = card.dataset.answer;
  running.set(name, Promise.resolve(running.get(name)).then(() => card.isConnected && request()));
}

// The summary is the reason if the request has failed.
async function fetchAnswer(path) {
  const body = new FormData();
  [...new FormData(options)].filter(([name]) => FIELDS.includes(name)).forEach(field => body.append(...field));
  body.set('assumeHotpatching', 'assume' in answers().dataset);
  const { page } = await load(`/start/answers/${path}`, { method: 'POST', body }).catch(() => ({}));
  return {
    summary: page?.querySelector('[data-summary], .trouble > p') ?? new Text(document.getElementById('setup').dataset.failed),
    whole: page?.querySelector('[data-page]'),
  };
}

async function fill(card, view) {
  const { summary, whole } = await fetchAnswer(card.dataset.answer);
  if (card.isConnected) {
    const pagePath = summary.dataset?.pageFrom;
    card.querySelector('.summary').replaceChildren(summary);
    if (pagePath) {
      missingPages.set(card, pagePath);
      requestPage(card, view);
    } else {
      view.replaceChildren(whole ?? summary.cloneNode(true));
    }
    if (whole || pagePath) {
      card.dataset.state = 'ready';
    } else {
      delete card.dataset.state;
    }
  }
}

// Loads the page that a card came without, once its view is open. After a failure, the next opening tries again.
function requestPage(card, view) {
  const path = missingPages.get(card);
  if (path && !view.hidden) {
    missingPages.delete(card);
    view.replaceChildren(card.querySelector('.summary').dataset.busy);
    enqueue(card, async () => {
      const { summary, whole } = await fetchAnswer(path);
      if (card.isConnected) {
        view.replaceChildren(whole ?? summary);
      }
      if (!whole) {
        missingPages.set(card, path);
      }
    });
  }
}

export function requestAnswer(name) {
  const card = document.querySelector(`[data-answer=${name}]`);
  const view = document.querySelector(`[data-view=${name}]`);
  if (card?.dataset.state) {
    requestPage(card, view);
  } else if (card) {
    const summary = card.querySelector('.summary');
    card.dataset.state = 'busy';
    summary.replaceChildren();
    view.replaceChildren(summary.dataset.busy);
    enqueue(card, () => fill(card, view));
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
