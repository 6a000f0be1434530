// Keeps a page up to date: asks for it again, and changes only what differs, so that focus and scrolling stay.
const PAUSE_MS = 750;
const ANSWER_MS_MAX = 30_000;
// A page that takes the services long is asked for less often.
const PAUSE_FACTOR = 4;

const follow = document.getElementById('follow');
const stale = document.getElementById('stale');

function update(shown, fresh) {
  if (shown.isEqualNode(fresh)) {
    return;
  }
  if (shown.childNodes.length === fresh.childNodes.length && shown.cloneNode().isEqualNode(fresh.cloneNode())) {
    [...fresh.childNodes].forEach((child, place) => update(shown.childNodes[place], child));
  } else {
    shown.replaceWith(fresh);
  }
}

async function load() {
  const answer = await fetch(location.href, { signal: AbortSignal.timeout(ANSWER_MS_MAX) });
  if (answer.ok) {
    const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
    update(document.getElementById('main'), page.getElementById('main'));
  }
  return answer.ok;
}

async function look() {
  const start = performance.now();
  if (follow.checked && !document.hidden) {
    stale.hidden = await load().catch(() => false);
  }
  setTimeout(look, Math.max(PAUSE_MS, PAUSE_FACTOR * (performance.now() - start)));
}

follow.closest('.live').hidden = false;
setTimeout(look, PAUSE_MS);
