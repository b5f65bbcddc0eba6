// Turns a passage in several languages into tabs. The reader's choice applies to the whole book.
(() => {
  const STORAGE_KEY = "backlings-language";
  const groups = [...document.querySelectorAll(".languages")].map(createTabs);

  function createTabs(group, number) {
    const list = document.createElement("div");
    list.setAttribute("role", "tablist");
    list.setAttribute("aria-label", "Language");
    const tabs = [...group.children].map(panel => {
      const language = panel.dataset.language;
      const label = panel.querySelector(".language-name");
      const button = list.appendChild(document.createElement("button"));
      button.textContent = label.textContent;
      label.remove();
      panel.id = `tab-${number}-${language}`;
      panel.setAttribute("role", "tabpanel");
      panel.setAttribute("aria-label", button.textContent);
      button.setAttribute("role", "tab");
      button.setAttribute("aria-controls", panel.id);
      button.addEventListener("click", () => choose(language, button));
      return { language, button, panel };
    });
    list.addEventListener("keydown", event => {
      const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      if (!step || event.altKey || event.metaKey) return;
      // mdBook would go to another page.
      event.stopPropagation();
      const index = tabs.findIndex(tab => tab.button === event.target);
      tabs.at((index + step) % tabs.length).button.click();
    });
    group.prepend(list);
    return tabs;
  }

  function show(language) {
    for (const tabs of groups) {
      const selected = tabs.find(tab => tab.language === language) ?? tabs[0];
      for (const tab of tabs) {
        tab.panel.hidden = tab !== selected;
        tab.button.tabIndex = tab === selected ? 0 : -1;
        tab.button.setAttribute("aria-selected", tab === selected);
      }
    }
  }

  function choose(language, button) {
    // The passages above change their height, which would move the button.
    const top = button.getBoundingClientRect().top;
    show(language);
    window.scrollBy(0, button.getBoundingClientRect().top - top);
    button.focus();
    try {
      localStorage.setItem(STORAGE_KEY, language);
    } catch {
      // If storage is blocked, the choice only applies to this page.
    }
  }

  function storedLanguage() {
    try {
      return localStorage.getItem(STORAGE_KEY);
    } catch {
      return null;
    }
  }

  // A link may lead to a definition in another language's tab.
  const target = document.getElementById(location.hash.slice(1));
  show(target?.closest("[data-language]")?.dataset.language ?? storedLanguage());
})();
