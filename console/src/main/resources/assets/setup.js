// Sends each step of the guided setup with the chosen files, and shows the next one. A refused step stays as it is.
import { load } from './page.js';
import { showOpenings } from './chores.js';
import { showQuestion } from './questions.js';

const form = document.getElementById('setup');
const files = document.querySelector('[name=files]');
const byId = id => document.getElementById(id);
let newest = 0;
// The request that shows the present step again. It is never one that applies.
export let lastStep;

function unknownOutcome(fleet) {
  const notice = byId('unknown').content.cloneNode(true);
  notice.querySelector('a').href = `/fleets/${encodeURIComponent(fleet)}`;
  return notice;
}

async function send(address, body) {
  const mine = ++newest;
  const fields = [...body];
  [...files.files].forEach(file => body.append('files', file));
  form.inert = true;
  const { answer, page } = await load(address, { method: 'POST', body }).catch(() => ({}));
  if (answer?.redirected) {
    location.assign(answer.url);
  } else if (mine === newest) {
    form.inert = false;
    const step = page?.getElementById('step');
    if (step) {
      byId('refusal').replaceChildren();
      byId('step').replaceWith(step);
      showQuestion(0);
      step.focus();
      showOpenings();
      lastStep = { address: address.replace('apply', 'preview'), fields };
      document.dispatchEvent(new Event('step'));
    } else if (page?.getElementById('copy')) {
      byId('refusal').replaceChildren();
      byId('trial').replaceChildren(page.getElementById('copy'));
      byId('copy').focus();
    } else {
      const unknown = address === '/setup/apply' && !(answer?.status < 500);
      byId('refusal').replaceChildren(unknown ? unknownOutcome(body.get('fleet')) : page?.querySelector('.trouble') ?? form.dataset.failed);
      byId('refusal').focus();
    }
  }
}

export function beginSetup() {
  // The answers survive a new upload, apart from a name that came from the earlier files.
  const body = new FormData(form);
  // A proposal that was only shown is no answer about other files.
  body.delete('answer');
  if (!body.has('fleet') || 'named' in byId('step').dataset) {
    body.set('fleet', new URLSearchParams(location.search).get('fleet') ?? '');
  }
  lastStep = undefined;
  send('/setup/columns', body);
}

export function repeatStep({ address, fields }) {
  const body = new FormData();
  fields.forEach(field => body.append(...field));
  return send(address, body);
}

byId('zone-names').append(...Intl.supportedValuesOf('timeZone').map(zone => new Option(zone)));
// The button applies what was previewed, so it is removed as soon as an answer changes.
form.addEventListener('input', ({ target }) => target.closest('#confirm') ?? byId('confirm')?.remove());
form.addEventListener('change', ({ target }) => {
  if (['prune', 'pace', 'keepApart'].includes(target.name) && byId('revise')) {
    send('/setup/preview', new FormData(form));
  }
  // A group that takes another place swaps with the one that had it.
  if (target.name === 'rings') {
    const places = [...form.querySelectorAll('[name=rings]')];
    const free = [...target.options].find(group => places.every(place => place.value !== group.value));
    places.filter(place => place !== target && place.value === target.value).forEach(place => place.value = free.value);
  }
});
form.addEventListener('click', ({ target }) => {
  if (target.id === 'leave-out-all') {
    form.querySelectorAll('#omissions .missing input').forEach(box => box.checked = true);
  }
});
form.addEventListener('submit', event => {
  event.preventDefault();
  const address = event.submitter?.getAttribute('formaction');
  if (address) {
    send(address, new FormData(form));
  }
});
