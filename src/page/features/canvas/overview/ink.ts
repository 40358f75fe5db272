import { useMemo } from 'react';
import { useMedia } from '../../../platform/react/media.ts';
import { useTheme, type Theme } from '../../../platform/react/theme.ts';
import type { Brush } from './brush.ts';

/** Colours, fonts and texts to paint with, independent of size and position. */
export type PaintResources = Omit<Brush, 'context' | 'zoom'>;

/**
 * The colours of the theme, or the system colours in high contrast mode. The browser does not
 * replace colours on a canvas, so this code has to.
 */
export function useInk(): PaintResources {
  const theme = useTheme();
  const forced = useMedia('(forced-colors: active)');
  return useMemo(
    () => ({ ...(forced ? systemColours : coloursOf(theme)), fonts: fontsOf(document.body) }),
    [theme, forced],
  );
}

type Colours = Pick<PaintResources, 'colour' | 'ground'>;

const known = new Map<Theme, Colours>();

/** Cached, because reading a computed style is slow. */
function coloursOf(theme: Theme): Colours {
  const colours = known.get(theme) ?? readColours();
  known.set(theme, colours);
  return colours;
}

function readColours(): Colours {
  const style = getComputedStyle(document.body);
  const found = new Map<string, string>();
  const colour = (token: string): string => {
    const value = found.get(token) ?? style.getPropertyValue(token);
    found.set(token, value);
    return value;
  };
  return { colour, ground: colour };
}

const systemNames: Readonly<Record<string, string>> = {
  '--color-accent': 'Highlight',
  '--color-text-subtle': 'GrayText',
};

/** In high contrast mode, colours carry no meaning. Signs, lines and text say the same. */
const systemColours: Colours = {
  colour: (token) => systemNames[token] ?? 'CanvasText',
  ground: () => 'Canvas',
};

function fontsOf(element: Element): string {
  return getComputedStyle(element).fontFamily;
}
