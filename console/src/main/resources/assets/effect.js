// Loads the effect of a page's action, again whenever its options change. The link stays if that fails.
import { load } from './page.js';

const place = document.querySelector('[data-effect]');
const link = place.querySelector('a');
const options = [...document.querySelectorAll('[data-option]')];

async function show() {
  const address = new URL(link.href);
  address.searchParams.delete('option');
  options.forEach(field => address.searchParams.append('option', `${field.name}=${field.type === 'checkbox' ? field.checked : field.value}`));
  link.href = address;
  place.replaceChildren(link);
  if (options.every(field => field.validity.valid)) {
    const { answer, page } = await load(address).catch(() => ({}));
    if (answer?.ok && link.href === address.href) {
      place.replaceChildren(...page.getElementById('previewed').childNodes);
    }
  }
}

options.forEach(field => field.addEventListener('change', show));
show();
