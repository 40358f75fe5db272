import { expect, type Locator, type Page } from '@playwright/test';
import {
  kindNames,
  kindTitle,
  type ElementKind,
} from '../../../src/design/model/wording/kind-names.ts';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { roleNames } from '../../../src/picture/words.ts';
import { escapeRegExp, namedBy, partOfLabel, startingWith, type KeyIn } from '../labels.ts';

/** A point of the canvas in CSS pixels from its upper left corner. */
export interface CanvasPoint {
  readonly x: number;
  readonly y: number;
}

/** Kinds of the palette's entries. */
export type DroppedKind = Exclude<ElementKind, 'etcd-cluster'>;

const separator = `${partOfLabel('canvas:aria.separator').source}\\s*`;
const end = `(${separator}|$)`;

/**
 * Matches the accessible name of an element. A component goes by the name of its host: as a bar, or
 * as the card of a host with only this component.
 */
function shapeNamed(kind: ElementKind, name: string): string {
  if (!(kind in roleNames)) return `${startingWith(kindNames[kind]).source} ${name}${end}`;
  const role = startingWith(roleNames[kind as keyof typeof roleNames]).source;
  const onHost = partOfLabel('canvas:aria.onHost', { name: 'NAME' }).source;
  const [host, own] = [startingWith(kindNames.host).source, partOfLabel(kindNames[kind]).source];
  const bar = `${role}${separator}${onHost.replaceAll('NAME', () => name)}`;
  return `(${bar}|${host} ${name}${separator}${own})${end}`;
}

/** Matches the accessible name of a shape that is in a region, zone or rack. */
export function placedIn(kind: ElementKind, name: string): RegExp {
  return partOfLabel('canvas:aria.inDomain', { kind: kindNames[kind], name });
}

/** The canvas and the palette, used with mouse and keyboard. */
export class CanvasDriver {
  readonly root: Locator;
  readonly controls: Locator;
  /** Says what a drop will do, or why it is refused. */
  readonly hint: Locator;
  /** The card that is being dragged out of the palette. */
  readonly inHand: Locator;
  readonly emptyRows: Locator;
  readonly tidyUp: Locator;
  /** The words above the drawing. */
  readonly decisions: Locator;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
    this.root = page.getByTestId(testIds.canvas);
    this.controls = this.root.getByRole('toolbar', namedBy('canvas:controls'));
    this.decisions = page.locator('[data-decisions] button');
    this.hint = page.getByTestId(testIds.canvasHint);
    this.inHand = page.getByTestId(testIds.cardInHand);
    this.emptyRows = page.getByTestId(testIds.emptyRow);
    this.tidyUp = this.root.getByRole('button', namedBy('app:actions.tidy-layout'));
  }

  /** Waits for the canvas, which is loaded after the start page. */
  async arrived(): Promise<void> {
    await this.root.locator('.react-flow__pane').waitFor({ state: 'attached' });
  }

  paletteEntry(kind: DroppedKind | 'note'): Locator {
    return this.#page.getByTestId(testIds.paletteItem(kind));
  }

  /** The entry of a kind in an open menu of what can be added. */
  addition(kind: ElementKind): Locator {
    return this.#page.getByRole('menuitem', { name: kindTitle(kind, 'en'), exact: true });
  }

  /** The shape of an element. A component is found by the name of its host. */
  shape(kind: ElementKind, name: string): Locator {
    return this.#namedBy(shapeNamed(kind, escapeRegExp(name)));
  }

  stack(count: number): Locator {
    return this.#namedBy(`^${partOfLabel('canvas:stack.worker', { count }).source}`);
  }

  shapes(kind: ElementKind): Locator {
    return this.#namedBy(shapeNamed(kind, '.*?'));
  }

  #namedBy(expression: string): Locator {
    return this.root.getByRole('treeitem', { name: new RegExp(expression) });
  }

  link(from: string, to: string): Locator {
    return this.root.getByRole('img', {
      ...namedBy('canvas:aria.link', { from, to }),
      includeHidden: true,
    });
  }

  /** Drags a palette entry to a point of the canvas and drops it. */
  async dropFromPalette(entry: DroppedKind | 'note', spot: CanvasPoint): Promise<void> {
    await this.carryFromPalette(entry, spot);
    await this.#page.mouse.up();
  }

  /** Shows the entries that are rarely needed. */
  async showWholePalette(): Promise<void> {
    const more = this.#page
      .getByTestId(testIds.palette)
      .getByRole('button', namedBy('palette:more'));
    if (await more.isVisible()) await more.click();
  }

  /** Like {@link dropFromPalette}, but does not drop the entry. */
  async carryFromPalette(entry: DroppedKind | 'note', spot: CanvasPoint): Promise<void> {
    await this.arrived();
    if (!(await this.paletteEntry(entry).isVisible())) await this.showWholePalette();
    const canvas = await box(this.root);
    const [x, y] = [canvas.x + spot.x, canvas.y + spot.y];
    const { mouse } = this.#page;
    await this.paletteEntry(entry).hover();
    await mouse.down();
    await mouse.move(x, y, { steps: 4 });
    await this.inHand.waitFor();
  }

  /** Drops a palette entry on the header of a host. */
  async dropOnHost(entry: DroppedKind | 'note', host: string): Promise<void> {
    await this.dropFromPalette(entry, await this.headOf(this.shape('host', host)));
  }

  /** Drops a palette entry on free space in a region, zone or rack. */
  async dropInto(entry: DroppedKind | 'note', kind: ElementKind, name: string): Promise<void> {
    await this.dropFromPalette(entry, await this.freeSpotIn(kind, name));
  }

  /** A free point in a region, zone or rack: slightly above its lower left corner. */
  async freeSpotIn(kind: ElementKind, name: string): Promise<CanvasPoint> {
    const canvas = await box(this.root);
    const shape = await box(this.shape(kind, name));
    return { x: shape.x - canvas.x + 10, y: shape.y - canvas.y + shape.height - 6 };
  }

  /** Drags a shape by its header into a region, zone or rack. */
  async dragInto(shape: Locator, kind: ElementKind, name: string): Promise<void> {
    await this.drag(shape, await this.freeSpotIn(kind, name));
  }

  async drag(shape: Locator, to: CanvasPoint): Promise<void> {
    await this.carry(shape, to);
    await this.#page.mouse.up();
  }

  /** Selects a bar, or the card of an etcd host, and drags its role by the grip. */
  async dragRole(shape: Locator, to: CanvasPoint): Promise<void> {
    await this.select(shape);
    await this.drag(shape.locator('[data-grip]'), to);
  }

  /** Like {@link drag}, but does not drop the shape. */
  async carry(shape: Locator, to: CanvasPoint): Promise<void> {
    const canvas = await box(this.root);
    const from = await this.headOf(shape);
    const { mouse } = this.#page;
    await mouse.move(canvas.x + from.x, canvas.y + from.y);
    await mouse.down();
    // A drag starts only after a few pixels.
    await mouse.move(canvas.x + from.x + 5, canvas.y + from.y);
    await mouse.move(canvas.x + to.x, canvas.y + to.y, { steps: 10 });
  }

  /** Draws a link from the dot at the right edge of one shape to the middle of another. */
  async drawLink(from: Locator, to: Locator): Promise<void> {
    // Forced, because the pointer on a bar reaches its card.
    await from.hover({ force: true });
    // On the card of a host, its only component has the dots.
    const shape = from.locator('[data-handlepos="right"].source');
    const part = from.locator('xpath=following-sibling::*[1]').locator('[data-handlepos="right"]');
    const start = await box(shape.or(part).first());
    const end = await box(to);
    const { mouse } = this.#page;
    await mouse.move(start.x + start.width / 2, start.y + start.height / 2);
    await mouse.down();
    await mouse.move(end.x + end.width / 2, end.y + end.height / 2, { steps: 10 });
    await mouse.up();
  }

  /** Clicks the header of a shape. */
  async select(shape: Locator): Promise<void> {
    const canvas = await box(this.root);
    const head = await this.headOf(shape);
    await this.#page.mouse.click(canvas.x + head.x, canvas.y + head.y);
  }

  async deselect(): Promise<void> {
    await this.#page.keyboard.press('Escape');
  }

  /** Clicks the middle of a link. */
  async selectLink(from: string, to: string): Promise<void> {
    const at = await this.link(from, to)
      .locator('path')
      .first()
      .evaluate((element) => {
        const path = element as SVGPathElement;
        const middle = path.getPointAtLength(path.getTotalLength() / 2);
        const { x, y } = middle.matrixTransform(path.getScreenCTM() ?? undefined);
        return { x, y };
      });
    await this.#page.mouse.click(at.x, at.y);
  }

  /** Renames a shape: double click, type, Enter. */
  async rename(shape: Locator, name: string): Promise<void> {
    const canvas = await box(this.root);
    const head = await this.headOf(shape);
    await this.#page.mouse.dblclick(canvas.x + head.x, canvas.y + head.y);
    const field = this.root.getByTestId(testIds.renameField);
    await field.fill(name);
    await field.press('Enter');
    await expect(field).toBeHidden();
  }

  /** The zoom in percent, once the view has come to rest. */
  async zoom(): Promise<number> {
    const view = this.root.locator('.react-flow__viewport');
    let before = '';
    await expect
      .poll(
        async () => {
          const now = await view.evaluate(
            ({ style }) => /scale\((.*)\)/.exec(style.transform)?.[1] ?? '',
          );
          const still = now === before;
          before = now;
          return still;
        },
        { message: 'the zoom stands still', intervals: [120, 120, 120, 200] },
      )
      .toBe(true);
    return Math.round(Number(before) * 100);
  }

  /** Clicks one of the controls in the corner of the canvas. */
  async press(action: KeyIn<'app:actions.'>): Promise<void> {
    await this.controls.getByRole('button', namedBy(`app:actions.${action}`)).click();
  }

  /** Whether all of a shape is inside the visible part of the canvas. */
  async shows(shape: Locator): Promise<boolean> {
    const canvas = await box(this.root);
    const { x, y, width, height } = await box(shape);
    return (
      x >= canvas.x &&
      y >= canvas.y &&
      x + width <= canvas.x + canvas.width &&
      y + height <= canvas.y + canvas.height
    );
  }

  /** Where a shape can be dragged: the top of a card, or the foot of a location, which has its name. */
  async headOf(shape: Locator): Promise<CanvasPoint> {
    const canvas = await box(this.root);
    const { x, y, width, height } = await box(shape);
    const isFrame = await shape.evaluate((element) => element.matches('.react-flow__node-domain'));
    const isWide = (this.#page.viewportSize()?.width ?? 0) >= 600;
    const down = isFrame && isWide ? height - 10 : Math.min(14, height / 2);
    return { x: x - canvas.x + width / 2, y: y - canvas.y + down };
  }
}

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Runs in the page. Returns the box of an element, or null if it moves or is not drawn. */
async function boxAtRest(element: Element): Promise<Box | null> {
  const measure = async (): Promise<Box> => {
    // On a slow computer, a movement that has begun may not be visible yet.
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x, y, width, height };
  };
  const before = await measure();
  await new Promise((resolve) => setTimeout(resolve, 40));
  const now = await measure();
  const isDrawn = element.getClientRects().length > 0;
  return isDrawn && JSON.stringify(now) === JSON.stringify(before) ? now : null;
}

/** Position of an element on the page, after it has stopped moving. */
async function box(locator: Locator): Promise<Box> {
  for (let tries = 0; tries < 500; tries += 1) {
    const found = await locator.evaluate(boxAtRest);
    if (found !== null) return found;
  }
  throw new Error(`${locator.toString()} does not stand still.`);
}
