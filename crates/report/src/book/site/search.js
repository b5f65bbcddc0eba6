// Adjusts the queries and results of mdBook's search.
(() => {
  // A glossary entry's title matches a query exactly, so it would outrank every chapter.
  const LEADING_CHAPTERS = 5;
  const search = elasticlunr.Index.prototype.search;
  elasticlunr.Index.prototype.search = function (query, options) {
    // Stop words are only indexed as the titles of glossary entries, such as WHERE.
    const words = elasticlunr.tokenizer(query)
      .filter(word => elasticlunr.stopWordFilter(elasticlunr.trimmer(word)));
    if (words.length === 0) return search.call(this, query, options);
    const hits = search.call(this, words.join(" "), options);
    const chapters = hits
      .filter(hit => /^(chapters|topics)\//.test(window.search.doc_urls[hit.ref]))
      .slice(0, LEADING_CHAPTERS);
    return [...new Set([...chapters, ...hits])];
  };
})();
