/** Colour theme of one picture. */
export type PaintTheme = 'light' | 'dark';

/** Background colours. */
export const grounds: Readonly<Record<PaintTheme, string>> = {
  light: '#ffffff',
  dark: '#14171f',
};

/**
 * Mermaid's settings for a picture: labels as `<text>`, which every viewer shows. The colours come
 * from `flattenMermaidSvg`.
 * @param fontFamily CSS, the fonts that the text is measured in first
 */
export function mermaidRenderConfig(fontFamily: string) {
  return {
    theme: 'base',
    themeVariables: { fontFamily },
    fontFamily,
    htmlLabels: false,
    flowchart: { htmlLabels: false, useMaxWidth: false },
  } as const;
}

/**
 * Whether Mermaid may wrap a text: only if it has spaces or CJK characters. Otherwise Mermaid would
 * break inside a long name or address.
 * @param title whether it is the title of a box, which has only one line
 */
export function mayWrapLabel(text: string, title: boolean): boolean {
  return !title && /\s|[\u2E80-\u9FFF\uAC00-\uD7A3\uF900-\uFAFF]/.test(text.trim());
}
