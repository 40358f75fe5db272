/** Colour theme of one picture. */
export type PaintTheme = 'light' | 'dark';

/** Background colours. */
export const grounds: Readonly<Record<PaintTheme, string>> = {
  light: '#ffffff',
  dark: '#14171f',
};
