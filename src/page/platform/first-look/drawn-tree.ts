/** An element as data: tag, attributes and content. A text is a string. */
export type DrawnNode =
  | string
  | readonly [tag: string, attributes: Readonly<Record<string, string>>, ...content: DrawnNode[]];

/** Attributes without an influence on the look. The first look is hidden from screen readers. */
const unseen = /^(?:on|aria-(?!pressed|disabled|expanded)|data-test|data-region|title$|tabindex$)/;

const svg = 'http://www.w3.org/2000/svg';

/**
 * Describes what an element shows, so that {@link buildElements} can draw it again.
 * @param passing whether to leave an element out
 */
export function describeElement(
  element: Element,
  passing: (element: Element) => boolean,
): DrawnNode {
  const attributes: Record<string, string> = {};
  for (const { name, value } of element.attributes)
    if (!unseen.test(name)) attributes[name] = value;
  if (element instanceof HTMLInputElement) attributes['value'] = element.value;
  if (element instanceof HTMLCanvasElement) {
    return ['img', { ...attributes, src: element.toDataURL('image/webp', 0.8) }];
  }
  const content: DrawnNode[] = [];
  for (const node of element.childNodes) {
    if (node instanceof Text) content.push(node.data);
    else if (node instanceof Element && !node.hasAttribute('hidden') && !passing(node))
      content.push(describeElement(node, passing));
  }
  return [element.localName, attributes, ...content];
}

/** Makes elements from data. Texts stay texts, so nothing in a design becomes markup. */
export function buildElements(drawn: DrawnNode, namespace: string | null = null): Node {
  if (typeof drawn === 'string') return document.createTextNode(drawn);
  const [tag, attributes, ...content] = drawn;
  const inside = tag === 'svg' ? svg : namespace;
  const element =
    inside === null ? document.createElement(tag) : document.createElementNS(inside, tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  const next = tag === 'foreignObject' ? null : inside;
  element.append(...content.map((each) => buildElements(each, next)));
  return element;
}
