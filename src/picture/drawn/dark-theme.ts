import { svgElement, type SvgElement } from '../../format/svg-element.ts';
import { lightToDarkColours } from './colours.ts';

/**
 * A style and the light `parts`, which turn dark if the viewer prefers that. Programs that ignore CSS
 * show the light picture. The rules select classes, because SVG optimisers rewrite colours. A class
 * names its colour, so the rules of an inlined picture cannot recolour another one.
 */
export function withDarkTheme(parts: readonly SvgElement[]): SvgElement[] {
  const darkOf = lightToDarkColours();
  const rules = new Set<string>();
  const withClasses = ({ name, attributes, children }: SvgElement): SvgElement => {
    const classes = ['fill', 'stroke'].flatMap((paint) => {
      const dark = darkOf.get(String(attributes[paint]));
      if (dark === undefined) return [];
      const className = `dark-${paint}-${dark.slice(1)}`;
      rules.add(`.${className}{${paint}:${dark}}`);
      return [className];
    });
    const all = [attributes['class'] ?? [], classes].flat().join(' ');
    return {
      name,
      attributes: all === '' ? attributes : { ...attributes, class: all },
      children: children.map((child) => (typeof child === 'string' ? child : withClasses(child))),
    };
  };
  const marked = parts.map(withClasses);
  const sheet = ['@media (prefers-color-scheme: dark) {', ...[...rules].toSorted(), '}'];
  return [svgElement('style', {}, ...sheet), ...marked];
}
