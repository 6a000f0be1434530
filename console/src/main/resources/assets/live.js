// Keeps a page up to date by asking for it again, for as long as it says that it moves.
import { refresh } from './page.js';

// A page that takes the services long is asked for less often.
const PAUSE_FACTOR = 4;
const PAUSE_MS_MAX = 30_000;

const follow = document.getElementById('follow');
const PAUSE_MS = Number(follow.dataset.pause);

async function look() {
  const start = performance.now();
  if (follow.checked && !document.hidden && !await refresh()) {
    follow.closest('.live').hidden = true;
    return;
  }
  setTimeout(look, Math.min(PAUSE_MS_MAX, Math.max(PAUSE_MS, PAUSE_FACTOR * (performance.now() - start))));
}

follow.closest('.live').hidden = false;
setTimeout(look, PAUSE_MS);
