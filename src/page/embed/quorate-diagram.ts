/*
 * Shows a design in any web page: `<quorate-diagram data="picture1:…">` or
 * `<quorate-diagram src="…">`.
 * It creates an iframe with the embed page that is next to this script, so the two pages cannot
 * access each other. This file has no imports, because other sites load it directly.
 */

const attributes = ['data', 'src', 'title', 'width', 'height', 'theme', 'lang'];

class QuorateDiagram extends HTMLElement {
  static readonly observedAttributes = attributes;
  readonly #frame = document.createElement('iframe');

  connectedCallback(): void {
    this.#updateFrame();
    if (this.#frame.parentNode === null) {
      this.#frame.loading = 'lazy';
      this.#frame.style.border = '0';
      this.#frame.style.maxWidth = '100%';
      this.attachShadow({ mode: 'open' }).append(this.#frame);
    }
    this.style.display = 'inline-block';
    this.style.maxWidth = '100%';
    this.style.width = this.getAttribute('width') === '100%' ? '100%' : '';
  }

  attributeChangedCallback(): void {
    if (this.isConnected) this.connectedCallback();
  }

  #updateFrame(): void {
    const address = new URL(/* @vite-ignore */ 'embed.html', import.meta.url);
    for (const name of ['theme', 'lang']) {
      const value = this.getAttribute(name);
      if (value !== null) address.searchParams.set(name, value);
    }
    // For a link to a design, use its fragment. Any other `src` is the URL of a topology file.
    const source = this.getAttribute('src') ?? '';
    const linked = source.includes('#') ? source.slice(source.indexOf('#') + 1) : null;
    const word = this.getAttribute('data') ?? linked;
    if (word !== null) address.hash = word;
    else if (source !== '') {
      address.searchParams.set('src', new URL(source, document.baseURI).href);
    }
    if (this.#frame.src !== address.href) this.#frame.src = address.href;
    this.#frame.title = this.getAttribute('title') ?? 'Quorate';
    this.#frame.width = this.getAttribute('width') ?? '800';
    this.#frame.height = this.getAttribute('height') ?? '500';
  }
}

// A page may load the script twice.
if (customElements.get('quorate-diagram') === undefined) {
  customElements.define('quorate-diagram', QuorateDiagram);
}
