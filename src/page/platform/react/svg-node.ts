import { createElement, type ReactNode } from 'react';
import type { SvgElement } from '../../../format/svg-element.ts';

/** Turns a drawn element, or a text in it, into a React element. */
export function svgNode(drawn: SvgElement | string, key?: number): ReactNode {
  if (typeof drawn === 'string') return drawn;
  const { name, children } = drawn;
  return createElement(name, { key, ...propsOf(drawn) }, ...children.map(svgNode));
}

/** Converts SVG attributes to React props, such as `stroke-width` to `strokeWidth`. */
function propsOf({ attributes }: SvgElement): Readonly<Record<string, string | number>> {
  return Object.fromEntries(
    Object.entries(attributes).map(([name, value]) => [
      name === 'class'
        ? 'className'
        : name.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase()),
      value,
    ]),
  );
}
