import type { Language } from '../model/message.ts';

/** How to embed a design in another page. */
export interface EmbedChoice {
  /** `component` needs a page that can run our script. `iframe` needs only HTML. */
  readonly form: 'iframe' | 'component';
  /** In CSS pixels, or `100%` of the surrounding element. */
  readonly width: number | '100%';
  readonly height: number;
  /** `null`: the theme of the reader's system. */
  readonly theme: 'light' | 'dark' | null;
  /** `null`: the first supported language of the reader's browser. */
  readonly language: Language | null;
}

export interface Embedded {
  /** Address of the folder that Quorate is served from, with its `/`. */
  readonly base: string;
  /** The encoded design from `carryTopology`. */
  readonly word: string;
  /** Name of the design. */
  readonly name: string;
}

/** The HTML that shows a design in another page, read-only. */
export function embedCode({ base, word, name }: Embedded, choice: EmbedChoice): string {
  const { form, width, height, theme, language } = choice;
  if (form === 'component') {
    const attributes = attributesOf({
      data: word,
      title: name,
      width: String(width),
      height: String(height),
      theme,
      lang: language,
    });
    return [
      `<script type="module" src="${escaped(`${base}quorate-diagram.js`)}"></script>`,
      `<quorate-diagram${attributes}></quorate-diagram>`,
    ].join('\n');
  }
  const query = [
    theme === null ? '' : `theme=${theme}`,
    language === null ? '' : `lang=${language}`,
  ]
    .filter((part) => part !== '')
    .join('&');
  const src = `${base}embed.html${query === '' ? '' : `?${query}`}#${word}`;
  const attributes = attributesOf({
    src,
    title: name,
    width: String(width),
    height: String(height),
    loading: 'lazy',
    frameborder: '0',
  });
  return `<iframe${attributes}></iframe>`;
}

function attributesOf(attributes: Readonly<Record<string, string | null>>): string {
  return Object.entries(attributes)
    .map(([name, value]) => (value === null ? '' : ` ${name}="${escaped(value)}"`))
    .join('');
}

/** For an attribute in double quotes. One line, because some wikis end an element with its line. */
function escaped(text: string): string {
  return text
    .replaceAll(/\s+/g, ' ')
    .replaceAll('&', '&amp;')
    .replaceAll('"', '&quot;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}
