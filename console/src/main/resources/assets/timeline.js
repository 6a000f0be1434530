// The slider of a node's time line: the page follows it, with one request under way at a time.
import { refresh } from './page.js';

const slider = document.getElementById('step');
let loading = false;

async function follow() {
  if (loading) {
    return;
  }
  loading = true;
  const step = slider.value;
  const address = new URL(location.href);
  address.searchParams.set('step', step);
  if (step === slider.max) {
    // the last step is the present, also when more has happened
    address.searchParams.delete('step');
  }
  history.replaceState(null, '', address);
  await refresh();
  loading = false;
  if (slider.value !== step) {
    follow();
  }
}

slider.addEventListener('input', follow);
