// Replaces the search script of MkDocs, whose web worker cannot start on a page that is opened from a folder.
// It uses the same library and index.
const RESULTS_MAX = 30;
const EXCERPT_LENGTH = 240;

function load(script) {
  return new Promise((resolve, reject) => document.head.append(Object.assign(document.createElement('script'),
    {src: `${base_url}/search/${script}`, onload: resolve, onerror: reject})));
}

function element(tag, properties, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

function wordsOf(text) {
  return text.toLowerCase().match(/[\p{L}\p{N}_]+/gu) ?? [];
}

function excerpt(text, words) {
  const start = text.lastIndexOf(' ', text.toLowerCase().indexOf(words[0]) - EXCERPT_LENGTH / 4) + 1;
  const end = `${text} `.indexOf(' ', Math.min(start + EXCERPT_LENGTH, text.length));
  return (start > 0 ? '… ' : '') + text.slice(start, end) + (end < text.length ? ' …' : '');
}

async function showResults(list) {
  await Promise.all([load('lunr.js'), load('search_index.js')]);
  // An entry without an anchor is a whole page, and repeats the text of its sections.
  const sections = searchIndex.docs.filter(entry => entry.location.includes('#'));
  const pages = new Map(searchIndex.docs.map(entry => [entry.location, entry.title]));
  const index = lunr(function () {
    this.field('title', {boost: 5});
    this.field('text');
    this.pipeline.remove(lunr.stopWordFilter);
    sections.forEach((section, id) => this.add({id, title: wordsOf(section.title), text: wordsOf(section.text)}));
  });

  const input = document.getElementById('mkdocs-search-query');
  const search = () => {
    const words = wordsOf(input.value);
    const found = words.length === 0 ? [] :
      index.query(query => query.term(words, {presence: lunr.Query.presence.REQUIRED}));
    list.replaceChildren(...found.slice(0, RESULTS_MAX).map(({ref}) => {
      const {location, title, text} = sections[ref];
      const page = pages.get(location.split('#')[0]);
      return element('article', {},
        element('h3', {}, element('a', {href: `${base_url}/${location}`}, page === title ? title : `${page}: ${title}`)),
        element('p', {}, excerpt(text, words)));
    }));
    if (found.length === 0) {
      list.append(element('p', {}, 'No results found'));
    }
  };
  input.value = new URLSearchParams(window.location.search).get('q') ?? '';
  input.addEventListener('input', search);
  search();
}

const results = document.getElementById('mkdocs-search-results');
if (results) {
  showResults(results);
}
