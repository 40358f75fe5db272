/** A host of the design on the canvas, with the row that it belongs to. */
export interface JudgedHost {
  readonly id: string;
  readonly name: string;
  readonly layer: string;
}

/**
 * Lists what the canvas draws wrongly: texts that are cut off or covered, lines behind cards or
 * through texts, mixed rows, names too small to read, and shapes out of sight. Runs in the page, so it
 * must not use anything outside this function.
 */
export function drawingFaults(hosts: readonly JudgedHost[]): string[] {
  type Box = Pick<DOMRect, 'left' | 'top' | 'right' | 'bottom'>;
  const faults = new Set<string>();
  const view = document.querySelector('.react-flow__viewport')!;
  const isSeen = (element: Element): boolean =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  const all = <T extends Element>(selector: string): T[] =>
    [...view.querySelectorAll<T>(selector)].filter(isSeen);
  const boxOf = (element: Element): Box => element.getBoundingClientRect();
  const high = (a: Box, b: Box): number => Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
  const meet = (a: Box, b: Box): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1.5 && high(a, b) > 1.5;
  const holds = (box: Box, { x, y }: { x: number; y: number }, slack: number): boolean =>
    x > box.left - slack && x < box.right + slack && y > box.top - slack && y < box.bottom + slack;
  const zoom = new DOMMatrix(getComputedStyle(view).transform).a;

  const cards = all<HTMLElement>(
    '.react-flow__node:is([class*=-host], [class*=-stack], [class*=-endpoint])',
  ).map((element) => {
    const host = hosts.find(({ id }) => id === element.dataset['id']);
    return { element, host, name: host?.name ?? element.textContent, box: boxOf(element) };
  });

  const texts: { words: string; size: number; element: Element; box: Box }[] = [];
  const walker = document.createTreeWalker(view, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const [element, words] = [node.parentElement!, node.textContent?.trim() ?? ''];
    // A counter covers the number of its own label.
    if (words === '' || !isSeen(element) || element.closest('[data-counter]')) continue;
    const size = Number.parseFloat(getComputedStyle(element).fontSize) * zoom;
    const range = document.createRange();
    range.selectNodeContents(node);
    for (const { left, right, top, bottom } of range.getClientRects()) {
      const middle = (top + bottom) / 2;
      const box = { left, right, top: middle - size * 0.42, bottom: middle + size * 0.42 };
      const clips: Box[] = [];
      for (let around = element; around !== view; around = around.parentElement!) {
        if (getComputedStyle(around).overflow !== 'visible') clips.push(boxOf(around));
      }
      // A text without room wraps out of sight as a whole.
      if (clips.some((clip) => !meet(clip, box))) continue;
      const corners = [
        { x: box.left, y: box.top },
        { x: box.right, y: box.bottom },
      ];
      if (clips.some((clip) => corners.some((corner) => !holds(clip, corner, 1)))) {
        faults.add(`“${words}” is cut off`);
      }
      texts.push({ words, size, element, box });
    }
  }

  const free = texts.filter(
    ({ element }) =>
      !element.closest(
        '.react-flow__node-component, [class*=-host], [class*=-stack], [class*=-endpoint]',
      ),
  );
  for (const a of texts) {
    const other = texts.find((b) => a.element !== b.element && meet(a.box, b.box));
    if (other !== undefined) faults.add(`“${a.words}” covers “${other.words}”`);
  }
  for (const a of cards) {
    const other = [...cards.filter((b) => b !== a), ...free].find((b) => meet(a.box, b.box));
    if (other !== undefined)
      faults.add(`${a.name} covers ${'words' in other ? other.words : other.name}`);
    const level = cards.filter((b) => b.host !== undefined && high(a.box, b.box) > 1);
    const layer = cards.filter((b) => b.host?.layer === a.host?.layer);
    if (
      a.host !== undefined &&
      (level.length !== layer.length || layer.some((b) => !level.includes(b)))
    ) {
      faults.add(`the row of ${a.name} is not its layer`);
    }
    const sizes = texts
      .filter(({ element }) => a.element.contains(element))
      .map(({ size }) => size);
    if (Math.max(0, ...sizes) < 9) faults.add(`${a.name} has no readable name`);
  }

  for (const path of all<SVGPathElement>('.react-flow__edge-path')) {
    const length = path.getTotalLength();
    const steps = Math.ceil((length * zoom) / 3) + 1;
    const points = Array.from({ length: steps + 1 }, (_, step) =>
      path.getPointAtLength((length * step) / steps).matrixTransform(path.getScreenCTM()!),
    );
    const ends = [points[0]!, points.at(-1)!];
    for (const each of [...cards, ...free]) {
      const isEnd = ends.some((end) => holds(each.box, end, 3));
      if (!isEnd && points.some((point) => holds(each.box, point, -0.5))) {
        faults.add(`a line passes ${'words' in each ? each.words : each.name}`);
      }
    }
  }

  const canvas = boxOf(document.querySelector('[data-testid=canvas]')!);
  const covers = [
    ...document.querySelectorAll('[data-testid=palette], [data-testid=canvas] [role=toolbar]'),
  ];
  for (const { box, name } of cards) {
    const isInside =
      holds(canvas, { x: box.left, y: box.top }, 1) &&
      holds(canvas, { x: box.right, y: box.bottom }, 1);
    if (!isInside || covers.some((cover) => meet(box, boxOf(cover))))
      faults.add(`${name} is out of sight`);
  }
  return [...faults];
}
