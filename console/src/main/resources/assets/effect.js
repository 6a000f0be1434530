// Loads the effect of a page's action, again whenever its options change or it could not be computed.
import { loadResult, untilFinished } from './page.js';

const place = document.querySelector('[data-effect]');
const link = place.querySelector('a');
const options = [...document.querySelectorAll('[data-option]')];
let newest = 0;

function show() {
  const mine = ++newest;
  const address = new URL(link.href);
  address.searchParams.delete('option');
  options.forEach(field => address.searchParams.append('option', `${field.name}=${field.type === 'checkbox' ? field.checked : field.value}`));
  link.href = address;
  place.replaceChildren(link);
  if (options.every(field => field.validity.valid)) {
    untilFinished(() => mine !== newest || fill(address, mine));
  }
}

async function fill(address, mine) {
  const { page, notice, finished } = await loadResult(address);
  if (mine === newest) {
    place.replaceChildren(...page?.getElementById('previewed').childNodes ?? [notice, link]);
  }
  return finished;
}

options.forEach(field => field.addEventListener('change', show));
show();
