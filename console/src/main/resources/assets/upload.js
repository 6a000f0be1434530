// The page that takes files. Its views are all in one document, because only that has the files; the address's
// fragment selects one.
import { requestAnswer, showAnswers } from './answers.js';
import { check } from './rehearse.js';
import { beginSetup, lastStep, repeatStep } from './setup.js';

// Files up to this size are kept in the tab's history entry, so that they survive a reload.
const KEPT_BYTES_MAX = 4 * 1024 * 1024;
const options = document.getElementById('rehearse');
const files = options.elements.files;
const query = new URLSearchParams(location.search);
const views = [...document.querySelectorAll('[data-view]')];
// The views whose content is not that of the present files and answers.
const outdated = new Set();
let kept = [];
let shown;

function showView() {
  const wanted = location.hash.slice(1) || (query.has('check') ? 'check' : 'start');
  // Any other fragment is a place within the view.
  shown = views.some(view => view.dataset.view === wanted) ? wanted : shown ?? 'start';
  if (shown !== 'check' && !document.getElementById('answers')) {
    shown = 'start';
  }
  views.forEach(view => view.hidden = view.dataset.view !== shown);
  document.getElementById('back').hidden = shown === 'start';
  requestAnswer(shown);
  if (files.files.length && outdated.delete(shown)) {
    (shown === 'check' ? check : beginSetup)();
  }
}

function keep() {
  const fields = [...new FormData(options)].filter(([, value]) => typeof value === 'string');
  history.replaceState({ kept, fields, step: outdated.has('start') ? undefined : lastStep }, '');
}

async function readFiles() {
  // Answers about the earlier files must not be taken for those of the new ones.
  if (document.getElementById('answers')) {
    document.getElementById('answers').remove();
    history.replaceState(null, '', '#start');
  }
  document.getElementById('confirm')?.remove();
  document.getElementById('example').hidden = true;
  const chosen = [...files.files];
  const small = chosen.reduce((sum, file) => sum + file.size, 0) <= KEPT_BYTES_MAX;
  // A file that cannot be read fails the upload too, which reports it.
  kept = await Promise.all((small ? chosen : []).map(async file => [file.name, await file.arrayBuffer()])).catch(() => []);
  outdated.add('start').add('check');
  keep();
  showView();
}

function choose(contents) {
  const chosen = new DataTransfer();
  contents.forEach(([name, bytes]) => chosen.items.add(new File([bytes], name)));
  files.files = chosen.files;
}

async function restore(state) {
  kept = state.kept;
  choose(kept);
  state.fields.filter(([name]) => options.elements[name]).forEach(([name, value]) => options.elements[name].value = value);
  if (state.step) {
    await repeatStep(state.step);
  } else {
    outdated.add('start').add('check');
    showView();
  }
  options.elements.assumeHotpatching.checked = state.fields.some(([name]) => name === 'assumeHotpatching');
}

document.addEventListener('step', () => {
  showAnswers();
  outdated.add('check');
  keep();
  showView();
});
document.addEventListener('change', ({ target }) => {
  if (target === files) {
    readFiles();
  } else if (target.form === options) {
    keep();
    if (files.files.length && ['releases', 'at', 'columns'].includes(target.name)) {
      check();
    }
  }
});
addEventListener('hashchange', () => {
  const before = shown;
  keep();
  showView();
  if (shown !== before) {
    const view = views.find(one => !one.hidden);
    view.tabIndex = -1;
    view.focus();
    scrollTo(0, 0);
  }
});
document.addEventListener('dragover', event => event.preventDefault());
document.addEventListener('drop', event => {
  if (event.dataTransfer.files.length && event.target !== options.elements.releases) {
    event.preventDefault();
    files.files = event.dataTransfer.files;
    readFiles();
  }
});

showView();
if (history.state?.kept?.length) {
  await restore(history.state);
} else if (query.get('example') === 'true') {
  choose([['woodgrove.yaml', await (await fetch('/start/example.yaml')).arrayBuffer()]]);
  await readFiles();
  document.getElementById('example').hidden = false;
} else if (files.files.length) {
  await readFiles();
}
