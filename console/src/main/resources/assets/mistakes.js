// Shows why a form was refused: beside the field, and in a summary at the top of the form.
const CONTROLS = 'input:not([type=hidden]), select, textarea';
let marked = 0;

function unmark(field) {
  const note = field.parentElement.querySelector('.mistake');
  field.setAttribute('aria-describedby', field.getAttribute('aria-describedby').replace(note.id, '').trim());
  field.removeAttribute('aria-invalid');
  note.remove();
}

export function clearMistakes(form) {
  form.querySelectorAll('.refusal').forEach(summary => summary.remove());
  [...form.elements].filter(field => field.ariaInvalid).forEach(unmark);
}

function unfold(element) {
  for (let fold = element.closest('details'); fold; fold = fold.parentElement.closest('details')) {
    fold.open = true;
  }
}

// The note describes the field. It is inside the label, and hidden so that it does not become part of the name.
export function mark(field, ...reason) {
  if (field.ariaInvalid) {
    unmark(field);
  }
  const note = Object.assign(document.createElement('span'), { id: `mistake-${++marked}`, className: 'mistake', ariaHidden: 'true' });
  note.append(...reason);
  field.parentElement.append(note);
  field.ariaInvalid = 'true';
  field.setAttribute('aria-describedby', `${note.id} ${field.getAttribute('aria-describedby') ?? ''}`.trim());
  unfold(field);
}

const isEdited = field => field.options ? !field.selectedOptions[0]?.defaultSelected : field.value !== field.defaultValue;
const isOffered = field => field.closest('details:not([open])') || field.checkVisibility();

// The place is the problem's type and a JSON pointer, such as invalid/policy/rings/1/soakMinutes. Its most specific
// part is the name of a field, or is listed in the data-faults of those fields that a service calls otherwise.
function fieldAt(form, place) {
  const parts = place.split('/').filter(Boolean).reverse();
  const fields = [...form.elements].filter(field => field.matches(CONTROLS) && isOffered(field));
  const named = parts
    .map(part => fields.filter(field => field.name === part || field.dataset.faults?.split(' ').includes(part)))
    .find(found => found.length) ?? [];
  // A service counts the rows after the form has moved or removed some, so an edit is the better sign.
  const edited = named.filter(isEdited);
  const numbered = named[parts.find(part => /^\d+$/.test(part))];
  return edited.includes(numbered) ? numbered : edited[0] ?? numbered ?? named[0];
}

// Marks the field that an error page names, and returns it.
export function markRefused(form, page) {
  const refused = page?.getElementById('refused');
  const field = refused && fieldAt(form, refused.dataset.place);
  if (field) {
    mark(field, ...refused.content.querySelector('[data-for-field]').childNodes);
    field.focus();
  }
  return field;
}

function labelOf(field) {
  const words = [...field.labels[0]?.childNodes ?? []].filter(node => node.nodeType === Node.TEXT_NODE);
  return field.ariaLabel ?? words.map(text => text.data).join('').trim();
}

// The page is missing if no response has arrived.
export function showRefusal(form, page) {
  const summary = document.getElementById('form-messages').content.firstElementChild.cloneNode(true);
  const [unsaved, check, noResponse] = summary.children;
  const reason = page?.getElementById('refused')?.content.querySelector('[data-for-form]');
  const isUnsaved = form.getAttribute('method') === 'post' && reason && !('uncertain' in reason.dataset);
  const field = markRefused(form, page);
  check.append(field ? labelOf(field) : '');
  summary.replaceChildren(...isUnsaved ? [unsaved] : [], field ? check : reason ?? noResponse);
  form.prepend(summary);
  unfold(form);
  (field ?? summary).focus();
}

document.addEventListener('input', ({ target }) => target.ariaInvalid && unmark(target));
