// Sends every form that has data-form. The page stays until a change is saved, so it keeps what was typed, and no
// resource fills a form in again. A response is one of four:
//
// - a redirect, which means that the change was saved;
// - an error page, whose reason is shown in the form;
// - a file;
// - any other page, such as a preview. It takes the place of the form's page, which Back and Cancel bring back.
import { clearMistakes, mark, showRefusal } from './mistakes.js';
import { load, saveFile } from './page.js';

const main = document.getElementById('main');
// The page as it was loaded, and the responses that were shown after it. Each has an entry in the history.
const views = [{}];
let shown = 0;

function show(number) {
  Object.assign(views[shown], { nodes: [...main.childNodes], title: document.title, top: scrollY });
  shown = number;
  const { nodes, title, top, form } = views[shown];
  main.replaceChildren(...nodes);
  document.title = title;
  (form?.querySelector('button') ?? main).focus({ preventScroll: true });
  scrollTo({ top, behavior: 'instant' });
}

function open(page, form) {
  const next = page.getElementById('main');
  const view = { nodes: [...next.childNodes], title: page.title, top: 0 };
  if (shown > 0 && next.querySelector(`[data-form="${form.dataset.form}"]`)) {
    main.replaceChildren(...view.nodes);
    main.focus();
    return;
  }
  views[shown].form = form;
  views.splice(shown + 1, Infinity, view);
  history.pushState({ view: shown + 1, sent: true }, '');
  show(shown + 1);
}

async function refuse(form, page) {
  // A preview has no fields of its own, so the reason belongs to the form before it.
  if (form.dataset.form === 'confirmation' && shown > 0) {
    history.back();
    await new Promise(returned => addEventListener('popstate', returned, { once: true }));
    showRefusal(views[shown].form, page);
  } else {
    showRefusal(form, page);
  }
}

function request(form, button) {
  const address = new URL(button?.getAttribute('formaction') ?? form.getAttribute('action'), location);
  const fields = new FormData(form, button);
  if (form.getAttribute('method') !== 'post') {
    address.search = new URLSearchParams(fields);
    return load(address);
  }
  // The page that Back returns to must then be loaded again, because its fields and versions are out of date.
  history.replaceState({ ...history.state, sent: true }, '');
  return load(address, { method: 'POST', body: form.getAttribute('enctype') ? fields : new URLSearchParams(fields) });
}

async function send(form, button) {
  const { answer, page, file } = await request(form, button).catch(() => ({}));
  const isFound = answer?.ok && form.getAttribute('method') !== 'post';
  if (isFound || (answer?.redirected && form.getAttribute('method') === 'post')) {
    // The form stays busy until the next page has arrived. A preview leaves the history, because it has been used.
    location[shown > 0 ? 'replace' : 'assign'](answer.url);
    return;
  }
  if (file) {
    saveFile(file);
  } else if (page?.getElementById('main') && !page.getElementById('refused')) {
    open(page, form);
  } else {
    await refuse(form, page);
  }
  form.ariaBusy = null;
}

document.addEventListener('submit', event => {
  const form = event.target;
  if (form.dataset.form) {
    event.preventDefault();
    if (!form.ariaBusy) {
      form.ariaBusy = 'true';
      send(form, event.submitter);
    }
  }
});

document.addEventListener('click', event => {
  const form = event.target.closest('button:not([type=button])')?.form;
  if (form?.dataset.form && event.detail > 1) {
    // The second click of a double click could meet the button of a preview that nobody has read.
    event.preventDefault();
  } else if (form?.dataset.form) {
    clearMistakes(form);
  } else if (shown > 0 && event.target.closest('[data-back]')) {
    event.preventDefault();
    history.back();
  }
});

// The browser's own checks are shown in the same way, and for all fields at once.
document.addEventListener('invalid', event => {
  const field = event.target;
  if (field.form.dataset.form) {
    event.preventDefault();
    mark(field, field.validationMessage);
    [...field.form.elements].find(one => one.ariaInvalid).focus();
  }
}, true);

addEventListener('popstate', ({ state }) => {
  const number = state?.view ?? 0;
  if (number !== shown && number in views) {
    show(number);
  }
});

addEventListener('pageshow', ({ persisted }) => {
  const isReturn = persisted || performance.getEntriesByType('navigation')[0]?.type === 'back_forward';
  if (history.state?.sent) {
    history.replaceState(null, '');
    if (isReturn) {
      location.reload();
    }
  }
  document.querySelectorAll('[data-form][aria-busy]').forEach(form => form.ariaBusy = null);
});
