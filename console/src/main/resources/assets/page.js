// What every page gains with a script: local times, commands to copy, tables to download, parts that load later,
// and changes without a reload.
const ANSWER_MS_MAX = 130_000;
const PART_PAUSE_FACTOR = 10;
const FIRST_RETRY_MS = 3000;
const TOO_MANY_REQUESTS = 429;
const resting = new WeakSet();
const browserZone = Intl.DateTimeFormat().resolvedOptions().timeZone;
const defaultZone = document.documentElement.dataset.zone || browserZone;
const choice = document.getElementById('shown-zone');

function offerZones() {
  choice.closest('footer').hidden = false;
  choice.value = document.cookie.match(/(?:^|; )shown-zone=(browser|UTC)/)?.[1] ?? '';
  choice.addEventListener('change', () => {
    document.cookie = `shown-zone=${choice.value}; path=/; max-age=31536000; samesite=lax`;
    document.querySelectorAll('time[data-utc]').forEach(localise);
  });
}

function localise(time) {
  const instant = new Date(time.dateTime);
  const german = document.documentElement.lang === 'de';
  time.title ||= time.textContent;
  try {
    time.textContent = instant.toLocaleString(german ? 'de-DE' : 'en-GB', {
      year: 'numeric', month: german ? '2-digit' : 'short', day: german ? '2-digit' : 'numeric',
      hour: '2-digit', minute: '2-digit', second: instant.getSeconds() ? '2-digit' : undefined, timeZoneName: 'short',
      timeZone: choice.value === 'browser' ? browserZone : choice.value || time.closest('[data-zone]')?.dataset.zone || defaultZone,
    }).replace('Sept', 'Sep');
  } catch {
    // The browser does not know the zone, so the time stays in UTC.
  }
}

function enhance(page) {
  page.querySelectorAll('time[data-utc]').forEach(localise);
  page.querySelectorAll('[data-own-zone]').forEach(field => field.defaultValue = defaultZone);
  page.querySelectorAll('[data-copied]').forEach(button => button.hidden = !navigator.clipboard);
  page.querySelectorAll('[data-table]').forEach(button => button.hidden = false);
  return page;
}

// For a table that the page shows in full. Paged lists are downloaded from the server.
function downloadTable(button) {
  const before = button.parentElement.previousElementSibling;
  const table = before.querySelector('table') ?? before;
  // An apostrophe keeps a spreadsheet from running the text as a formula.
  const field = cell => `"${cell.textContent.trim().replace(/\s+/g, ' ').replace(/^[=+@-]/, "'$&").replaceAll('"', '""')}"`;
  const lines = [...table.rows].map(row => [...row.cells].map(field).join(',') + '\r\n');
  saveFile(new File(['\ufeff', ...lines], `${button.dataset.table}.csv`, { type: 'text/csv' }));
}

export function saveFile(file) {
  Object.assign(document.createElement('a'), { href: URL.createObjectURL(file), download: file.name }).click();
}

// Changes only what differs, so that focus, scrolling, open details and a slider in the hand stay.
function update(shown, fresh) {
  if (shown.isEqualNode(fresh) || (shown.dataset?.slot && shown.dataset.slot === fresh.dataset?.slot) || (shown.dataset?.part && shown.dataset.part === fresh.dataset?.part)) {
    return;
  }
  // A form keeps what forms.js has added to it.
  if (shown.dataset?.form && shown.dataset.form === fresh.dataset?.form && shown.matches('[aria-busy], :has(.refusal, .mistake)')) {
    return;
  }
  if (shown.nodeType !== Node.ELEMENT_NODE || shown.nodeName !== fresh.nodeName || shown.dataset.key !== fresh.dataset.key) {
    shown.replaceWith(fresh);
    return;
  }
  shown.getAttributeNames()
    .filter(name => name !== 'open' && !fresh.hasAttribute(name))
    .forEach(name => shown.removeAttribute(name));
  [...fresh.attributes].filter(({ name }) => name !== 'open').forEach(({ name, value }) => shown.setAttribute(name, value));
  if (shown.dataset.part) {
    return;
  }
  const before = [...shown.childNodes];
  const after = [...fresh.childNodes];
  after.forEach((child, place) => before[place] ? update(before[place], child) : shown.append(child));
  before.slice(after.length).forEach(child => child.remove());
}

export async function load(address, options = {}) {
  const answer = await fetch(address, {
    ...options,
    // a script cannot follow to an identity provider
    headers: { 'X-Requested-With': 'JavaScript' },
    signal: AbortSignal.timeout(ANSWER_MS_MAX),
  });
  const [, name] = answer.headers.get('Content-Disposition')?.match(/filename="(.+)"/) ?? [];
  if (name) {
    return { answer, file: new File([await answer.blob()], name) };
  }
  return { answer, page: enhance(new DOMParser().parseFromString(await answer.text(), 'text/html')) };
}

// Repeats an attempt until it reports that it has finished. The pauses double, and none is shorter than the attempt.
export async function untilFinished(attempt) {
  for (let pause = FIRST_RETRY_MS; ; pause *= 2) {
    const start = performance.now();
    if (await attempt()) {
      return;
    }
    await new Promise(resume => setTimeout(resume, Math.max(pause, performance.now() - start)));
  }
}

// Loads a result that a busy service may fail to compute. A response marks a missing one with data-unfinished.
export async function loadResult(address) {
  const { answer, page } = await load(address).catch(() => ({}));
  if (answer?.ok) {
    return { page, finished: !page.querySelector('[data-unfinished]') };
  }
  const finished = answer?.status < 500 && answer.status !== TOO_MANY_REQUESTS;
  const notice = document.getElementById('result-missing').content.children[finished ? 0 : 1].cloneNode(true);
  return { notice, finished };
}

// A part can also fill slots elsewhere on the page, such as a column of a table.
function fillSlots(page) {
  const contents = new Map([...page.querySelectorAll('[data-fills]')].map(content => [content.dataset.fills, content]));
  contents.forEach(content => content.remove());
  [...document.querySelectorAll('[data-slot]')]
    .filter(slot => contents.has(slot.dataset.slot))
    .forEach(slot => slot.replaceChildren(...contents.get(slot.dataset.slot).childNodes));
}

async function loadPart(part) {
  const start = performance.now();
  resting.add(part);
  const { page, notice, finished } = await loadResult(part.dataset.part);
  if (page) {
    fillSlots(page);
  }
  part.replaceChildren(...page?.body.childNodes ?? [notice]);
  setTimeout(() => resting.delete(part), PART_PAUSE_FACTOR * (performance.now() - start));
  return finished;
}

// A part that takes the services long is loaded once it is visible, and again only if its address changes or its
// result is missing. It then rests, because that address can change with every refresh.
function loadParts() {
  const due = document.querySelectorAll('[data-part]:not([data-loaded], details:not([open]) *)');
  [...due].filter(part => !resting.has(part)).forEach(part => {
    const address = part.dataset.part;
    part.dataset.loaded = '';
    untilFinished(() => !part.isConnected || part.dataset.part !== address || loadPart(part));
  });
}

// Shows what the page's address holds now, and answers whether that may still change.
export async function refresh() {
  const address = location.href;
  const { answer, page } = await load(address).catch(() => ({}));
  document.getElementById('stale').hidden = Boolean(answer?.ok);
  // The response to a form, such as a preview, may have taken the place of the page.
  if (answer?.ok && address === location.href && !history.state?.view) {
    update(document.getElementById('main'), page.getElementById('main'));
    loadParts();
  }
  return !answer?.ok || page.getElementById('follow') !== null;
}

document.addEventListener('click', async ({ target }) => {
  if (target.id === 'menu') {
    target.ariaExpanded = String(target.ariaExpanded !== 'true');
  }
  if (target.dataset.table) {
    downloadTable(target);
  }
  if (target.dataset.copied) {
    await navigator.clipboard.writeText(target.previousElementSibling.textContent);
    target.textContent = target.dataset.copied;
  }
});
document.addEventListener('toggle', loadParts, true);
document.getElementById('menu').hidden = false;
offerZones();
enhance(document);
loadParts();
