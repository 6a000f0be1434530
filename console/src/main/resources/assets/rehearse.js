// Sends the files for a check or a rehearsal. The form is sent from here, so that it keeps its files.
import { load } from './page.js';

const form = document.getElementById('rehearse');
const preview = document.getElementById('preview');
let newest = 0;

function busy(is) {
  preview.setAttribute('aria-busy', is);
  form.querySelectorAll('button').forEach(button => button.disabled = is);
}

async function send(address) {
  const mine = ++newest;
  busy(true);
  const { answer, page } = await load(address, { method: 'POST', body: new FormData(form) }).catch(() => ({}));
  if (answer?.redirected) {
    location.assign(answer.url);
  } else if (mine === newest) {
    const result = page?.querySelector('[data-page], .trouble');
    preview.replaceChildren(result ?? preview.dataset.failed);
    const target = preview.querySelector(new URL(address, location).hash || '#explained');
    if (target) {
      target.focus();
      target.scrollIntoView();
    } else if (!answer?.ok) {
      preview.scrollIntoView({ block: 'nearest' });
    }
  }
  busy(mine !== newest && preview.ariaBusy === 'true');
}

export const check = () => send('/start');

form.addEventListener('submit', event => {
  const address = event.submitter.getAttribute('formaction') ?? '/start';
  // the browser saves a download itself
  if (!address.startsWith('/start/download/')) {
    event.preventDefault();
    send(address);
  }
});
