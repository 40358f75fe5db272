import { svgElement, roundToTenth } from '../../format/svg-element.ts';
import { groupedBy, type LinkGroup } from './link-groups.ts';
import { dashes, type PictureSheet } from './sheet.ts';
import type { Card, LineColour } from './table.ts';

interface LineBase {
  readonly group: LinkGroup;
  readonly dashed: boolean;
}

/** A vertical line. */
export interface Upright extends LineBase {
  readonly x: number;
  readonly top: number;
  readonly bottom: number;
  /** The card at which it ends. */
  readonly ends?: Card | undefined;
}

/** A horizontal line. */
export interface Level extends LineBase {
  readonly y: number;
  readonly from: number;
  readonly to: number;
  /** Whether several lines meet on it. */
  readonly bus: boolean;
}

/** Between the ends of a line that another one crosses. */
const cut = 5;

/** All lines of a picture. They are drawn last, because crossings add gaps to them. */
export class LinkLines {
  readonly #uprights: Upright[] = [];
  readonly #levels: Level[] = [];

  upright(line: Upright): void {
    this.#uprights.push(line);
  }

  level(line: Level): void {
    if (Math.abs(line.from - line.to) > 0.5) this.#levels.push(line);
  }

  /** The left end of all vertical lines. */
  get left(): number {
    return Math.min(...this.#uprights.map(({ x }) => x));
  }

  get dashed(): boolean {
    return [...this.#uprights, ...this.#levels].some((line) => line.dashed);
  }

  hasArrows(colour: LineColour): boolean {
    return this.#uprights.some(
      ({ group, ends }) => ends !== undefined && !group.peers && group.colour === colour,
    );
  }

  /** Whether a thick line leads from load balancers to masters. */
  get hasBalancerBus(): boolean {
    return this.#levels.some(
      ({ bus, group }) =>
        bus && group.colour === 'line' && group.sources.some((each) => 'parts' in each),
    );
  }

  /** Whether any line crosses another one. */
  get crossed(): boolean {
    return this.#levels.some((level) => this.#cutsOf(level).length > 0);
  }

  draw(sheet: PictureSheet): void {
    const heads = new Map<string, string>();
    for (const { group, x, top, bottom, ends, dashed } of this.#uprights) {
      const colour = sheet.colours[group.colour];
      const arrow = ends !== undefined && !group.peers;
      sheet.keepFree({ x, y: top, width: 0, height: bottom - top });
      if (arrow) {
        heads.set(
          colour,
          `${heads.get(colour) ?? ''}M${roundToTenth(x)} ${roundToTenth(bottom)}l-4 -7h8z`,
        );
      }
      const d = `M${roundToTenth(x)} ${roundToTenth(top)}V${roundToTenth(bottom - (arrow ? 5 : 0))}`;
      this.#path(sheet, d, colour, dashed);
    }
    for (const level of this.#levels) {
      const { group, y, bus, dashed } = level;
      const [from, to] = [level.from, level.to].toSorted((a, b) => a - b).map(roundToTenth);
      const gaps = this.#cutsOf(level)
        .map((x) => `H${roundToTenth(x - cut)}M${roundToTenth(x + cut)} ${roundToTenth(y)}`)
        .join('');
      const d = `M${from} ${roundToTenth(y)}${gaps}H${to}`;
      this.#path(sheet, d, sheet.colours[group.colour], dashed, bus ? 3 : undefined);
    }
    for (const [fill, d] of heads) sheet.layers.links.push(svgElement('path', { d, fill }));
    this.#writePorts(sheet);
  }

  /** Right of the last arrow into each card, where no other line is in the way. */
  #writePorts(sheet: PictureSheet): void {
    for (const arrows of groupedBy(this.#uprights, ({ ends }) => ends).values()) {
      const ports = new Set(
        arrows.flatMap(({ group, ends }) => (ends && group.ports.get(ends)) ?? []),
      );
      const x = Math.max(...arrows.map((arrow) => arrow.x)) + 7;
      const y = (arrows[0]?.bottom ?? 0) - 3;
      sheet.text('labels', [...ports].join(', '), x, y, sheet.colours.muted, { size: 11 });
    }
  }

  #path(sheet: PictureSheet, d: string, stroke: string, dashed: boolean, width?: number): void {
    const attributes = {
      d,
      stroke,
      'stroke-width': width,
      'stroke-dasharray': dashed ? dashes : undefined,
    };
    sheet.layers.links.push(svgElement('path', attributes));
  }

  #cutsOf({ group, from, to, y }: Level): number[] {
    const [left, right] = [Math.min(from, to), Math.max(from, to)];
    const crossing = this.#uprights.filter(
      (line) =>
        line.group !== group &&
        line.x > left + 1 &&
        line.x < right - 1 &&
        line.top < y - 1 &&
        line.bottom > y + 1,
    );
    return [...new Set(crossing.map(({ x }) => x))].toSorted((a, b) => a - b);
  }
}
