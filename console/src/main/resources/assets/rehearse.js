// Files are read as soon as they are dropped. The form is sent from here, so that it keeps them when it is refused.
import { load } from './page.js';

const form = document.getElementById('rehearse');
const files = form.elements.files;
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
    const told = page?.querySelector('#preview > div, .trouble');
    preview.replaceChildren(told ?? preview.dataset.failed);
    preview.scrollIntoView({ block: 'nearest' });
  }
  busy(mine !== newest && preview.ariaBusy === 'true');
}

const check = () => files.files.length && send('/rehearsals/new');

files.addEventListener('change', check);
form.addEventListener('submit', event => {
  event.preventDefault();
  send(event.submitter.formAction);
});
document.addEventListener('dragover', event => event.preventDefault());
document.addEventListener('drop', event => {
  if (event.dataTransfer.files.length && event.target !== form.elements.releases) {
    event.preventDefault();
    files.files = event.dataTransfer.files;
    check();
  }
});
