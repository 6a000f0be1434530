// Sends each step of the set-up with the chosen files, and shows the next one. A refused step stays as it is.
import { load, untilFinished } from './page.js';
import { markRefused } from './mistakes.js';
import { showOpenings } from './chores.js';
import { isInDialog, savePlace, tableAnswers } from './table.js';

// The arrow keys change a closed list at every press.
const CHOOSING_MS = 350;
const form = document.getElementById('setup');
const files = document.querySelector('[name=files]');
const byId = id => document.getElementById(id);
let newest = 0;
let choosing;
// The request that shows the present step again. It is never one that applies.
export let lastStep;

function unknownOutcome(fleet) {
  const notice = byId('unknown').content.cloneNode(true);
  notice.querySelector('a').href = `/fleets/${encodeURIComponent(fleet)}`;
  return notice;
}

function answers() {
  const body = new FormData(form);
  tableAnswers().forEach(field => body.append(...field));
  return body;
}

const isUnchanged = fields => JSON.stringify(fields) === JSON.stringify([...answers()]);

async function post(address, fields) {
  const body = new FormData();
  fields.forEach(field => body.append(...field));
  [...files.files].forEach(file => body.append('files', file));
  return load(address, { method: 'POST', body }).catch(() => ({}));
}

function setBusy(busy) {
  form.ariaBusy = busy ? 'true' : null;
  form.inert &&= busy;
}

function show(step, fields, restorePlace) {
  byId('refusal').replaceChildren();
  byId('step').replaceWith(step);
  restorePlace();
  showOpenings();
  lastStep = { address: `/setup/${step.dataset.step}`, fields };
  document.dispatchEvent(new Event('step'));
  if (byId('unchecked')) {
    checkLater(step);
  }
}

// Requests a preview again whose plans were omitted. It is replaced only by a complete one for the same answers.
function checkLater(step) {
  let attempts = 0;
  untilFinished(async () => {
    if (!step.isConnected || attempts++ === 0 || form.ariaBusy) {
      return !step.isConnected;
    }
    const fields = [...answers()];
    const { page } = await post('/setup/preview', fields);
    const isComplete = page?.querySelector('[data-step=preview]:not(:has(#unchecked))');
    if (isComplete && step.isConnected && !form.ariaBusy && isUnchanged(fields)) {
      show(page.getElementById('step'), fields, savePlace());
    }
    return !step.isConnected;
  });
}

function refuse(reason) {
  byId('refusal').replaceChildren(reason ?? form.dataset.failed);
  byId('refusal').focus();
}

async function send(address, body, restorePlace = () => (byId('problem') ?? byId('step')).focus()) {
  const mine = ++newest;
  const fields = [...body];
  clearTimeout(choosing);
  setBusy(true);
  form.inert = true;
  const { answer, page } = await post(address, fields);
  if (answer?.redirected) {
    location.assign(answer.url);
  } else if (mine === newest) {
    setBusy(false);
    if (page?.getElementById('step')) {
      show(page.getElementById('step'), fields, restorePlace);
    } else if (page?.getElementById('copy')) {
      byId('refusal').replaceChildren();
      byId('trial').replaceChildren(page.getElementById('copy'));
      byId('copy').focus();
    } else if (markRefused(form, page)) {
      byId('refusal').replaceChildren();
    } else {
      const unknown = address === '/setup/apply' && !(answer?.status < 500);
      refuse(unknown ? unknownOutcome(new Map(fields).get('fleet')) : page?.querySelector('.trouble'));
    }
  }
}

// Reads the table with the user's corrections. The form stays usable, so a response counts only if it still fits.
async function readAgain() {
  const mine = ++newest;
  const fields = [...answers()];
  const { page } = await post('/setup/table', fields);
  if (mine !== newest || isInDialog()) {
    return;
  }
  if (!isUnchanged(fields)) {
    readSoon();
    return;
  }
  setBusy(false);
  if (page?.getElementById('step')) {
    show(page.getElementById('step'), fields, savePlace());
  } else {
    refuse(page?.querySelector('.trouble'));
  }
}

function readSoon() {
  newest++;
  clearTimeout(choosing);
  setBusy(true);
  choosing = setTimeout(readAgain, CHOOSING_MS);
}

export function beginSetup() {
  // The answers survive a new upload, apart from a name that came from the earlier files.
  const body = new FormData(form);
  // These were about other questions and servers.
  ['asked', 'askedHotpatching', 'newHotpatching'].forEach(name => body.delete(name));
  if (!body.has('fleet') || 'named' in byId('step').dataset) {
    body.set('fleet', new URLSearchParams(location.search).get('fleet') ?? '');
  }
  lastStep = undefined;
  send('/setup/start', body);
}

export const repeatStep = ({ address, fields }) => send(address, fields);

byId('zone-names').append(...Intl.supportedValuesOf('timeZone').map(zone => new Option(zone)));
// The button applies what was previewed, so it is removed as soon as an answer changes.
form.addEventListener('input', ({ target }) => target.closest('#confirm') ?? byId('confirm')?.remove());
form.addEventListener('change', ({ target }) => {
  if (target.matches('[data-choice], [data-rows]') && !isInDialog()) {
    readSoon();
  } else if (['prune', 'pace', 'acceptGroup', 'newHotpatching', 'keepEdits', 'renamed'].includes(target.name) && byId('revise')) {
    send('/setup/preview', answers(), savePlace());
  } else if (target.name === 'rings') {
    // A group that takes another place swaps with the one that had it.
    const places = [...form.querySelectorAll('[name=rings]')];
    const free = [...target.options].find(group => places.every(place => place.value !== group.value));
    places.filter(place => place !== target && place.value === target.value).forEach(place => place.value = free.value);
  }
});
form.addEventListener('close', () => {
  if (tableAnswers().length) {
    readSoon();
  } else {
    setBusy(false);
  }
}, true);
form.addEventListener('submit', event => {
  event.preventDefault();
  const address = event.submitter?.getAttribute('formaction');
  if (address) {
    send(address, answers());
  }
});
