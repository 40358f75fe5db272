import {
  DrawioPageWriter,
  type DrawioShape,
  type DrawioStyle,
  type LabelLine,
} from '../../../format/drawio.ts';
import type { SvgElement } from '../../../format/svg-element.ts';
import { inLanguage, type Localized } from '../../../design/model/message.ts';
import { textBoundingBox } from '../../drawn/any-font.ts';
import { pictureColours, type CardColours, type PictureColours } from '../../drawn/colours.ts';
import { drawPictureWithBoxes, type DrawnDesign } from '../../drawn/draw-picture.ts';
import type { ServiceCard } from '../../drawn/draw-services.ts';
import { countTargetSets } from '../../drawn/draw-table.ts';
import { joinWithDots, pictureName } from '../../drawn/names.ts';
import type { PlacedNote } from '../../drawn/note-places.ts';
import { peerLinesOf } from '../../drawn/peer-lines.ts';
import { cardTexts, serviceLineStyle } from '../../drawn/service-lines.ts';
import { left } from '../../drawn/sizes.ts';
import { middleOf, type Bar, type Card, type Row } from '../../drawn/table.ts';
import { lightOrDark } from '../draw-svg.ts';
import { addSiteLink } from './drawio-site-link.ts';
import type { DrawnJob } from './prepare-picture-export.ts';

const notesLayer: Localized = { en: 'Title and legend' };

/** The picture as shapes of draw.io: zones hold their hosts, and lines stay attached. */
export function writeDrawio(job: DrawnJob): string {
  const theme = lightOrDark(job.theme);
  const colours = pictureColours[theme];
  const page = new DrawioPageWriter();
  const drawn = drawPictureWithBoxes(job.index, { ...job.shown, theme });
  new Converter(page, drawn, colours).convert(inLanguage(notesLayer, job.language));
  return page.print(job.title, colours.ground, { quorate: job.carried?.word });
}

const roundedStyle = (radius: number): DrawioStyle => ({
  rounded: 1,
  absoluteArcSize: 1,
  arcSize: 2 * radius,
  whiteSpace: 'wrap',
});
const cardTextStyle: DrawioStyle = {
  align: 'left',
  verticalAlign: 'top',
  spacingLeft: 4,
  spacingTop: 2,
};
const containerStyle: DrawioStyle = { container: 1, collapsible: 0 };

class Converter {
  readonly #page: DrawioPageWriter;
  readonly #drawn: DrawnDesign;
  readonly #colours: PictureColours;
  readonly #shapes = new Map<object, DrawioShape>();

  constructor(page: DrawioPageWriter, drawn: DrawnDesign, colours: PictureColours) {
    this.#page = page;
    this.#drawn = drawn;
    this.#colours = colours;
  }

  convert(layer: string): void {
    const { endpoints, rows } = this.#drawn.table;
    this.#addLocationFrames();
    for (const bar of endpoints) this.#addEndpointBar(bar);
    for (const card of rows.flatMap(({ cards }) => cards)) this.#addCard(card);
    for (const card of this.#drawn.externalServices) this.#addExternalService(card);
    this.#addLinks();
    for (const row of rows) this.#addPeerLines(row);
    for (const note of this.#drawn.notes) this.#addNote(note);
    this.#page.beginLegend(layer);
    for (const link of this.#drawn.siteLinks) addSiteLink(this.#page, link, this.#colours);
    this.#addTitleAndLegend();
  }

  #addLocationFrames(): void {
    const { table, areas, picture } = this.#drawn;
    const { zone, region, frame, bad, muted, text } = this.#colours;
    for (const each of table.regions) {
      const area = areas.get(each.id);
      if (area === undefined) continue;
      const style = {
        ...roundedStyle(10),
        ...containerStyle,
        fillColor: region,
        strokeColor: frame,
        fontColor: text,
        verticalAlign: 'bottom',
      };
      this.#shapes.set(
        each,
        this.#page.addShape(
          area,
          [
            { text: pictureName(each), bold: true },
            ...smallLines(table.regionSubnets.get(each.id) ?? []),
          ],
          style,
        ),
      );
    }
    const names = elementsInSvgLayer(picture, 'labels').filter(
      (each) => each.name === 'text' && each.attributes['font-weight'] === 'bold',
    );
    if (!table.framed) return;
    table.columns.forEach((column) => {
      const { x, y, width, height } = column.box;
      const name = names.map(boxOf).find((each) => each.x > x && each.x < x + width);
      const failed = column.down || column.cut;
      const style = {
        ...roundedStyle(8),
        ...containerStyle,
        fillColor: zone,
        strokeColor: failed ? bad : frame,
        fontColor: failed ? bad : muted,
        dashed: column.place === undefined || column.cut ? 1 : undefined,
        align: 'left',
        spacingLeft: 6,
        verticalAlign: (name?.y ?? y) < y + height / 2 ? 'top' : 'bottom',
      };
      const around = column.region && this.#shapes.get(column.region);
      this.#shapes.set(
        column,
        this.#page.addShape(
          { x, y, width, height },
          [{ text: column.name, bold: true }, ...smallLines(column.subnets)],
          style,
          around,
        ),
      );
      for (const inner of column.inner) {
        const look = {
          ...style,
          ...roundedStyle(6),
          strokeColor: inner.down ? bad : frame,
          dashed: undefined,
          verticalAlign: 'bottom',
        };
        const label = [{ text: inner.name }, ...smallLines(inner.subnets)];
        this.#shapes.set(
          inner,
          this.#page.addShape(inner.box, label, look, this.#shapes.get(column)),
        );
      }
    });
  }

  #cardStyle({ fill, edge }: CardColours, fontColor: string, dashed: boolean): DrawioStyle {
    return { fillColor: fill, strokeColor: edge, fontColor, dashed: dashed ? 1 : undefined };
  }

  #addEndpointBar(bar: Bar): void {
    const { cards, text } = this.#colours;
    const look = this.#cardStyle(
      cards[bar.state === 'up' ? 'endpoint' : bar.state],
      text,
      bar.state === 'missing',
    );
    const shows = bar.state === 'missing' ? 'gap' : undefined;
    const label = cardLabelLines(bar.name, [joinWithDots(bar.kindName, bar.dnsName, bar.address)]);
    this.#shapes.set(
      bar,
      this.#page.addShape(bar.box, label, { ...roundedStyle(18), ...look, shows }),
    );
  }

  #addCard(card: Card): void {
    const { cards, text } = this.#colours;
    const { kind, down, unusable, dashed, parts, column } = card;
    const own = cards[down ? 'down' : unusable ? 'missing' : kind];
    const style = {
      ...roundedStyle(5),
      ...(parts.length > 0 && containerStyle),
      ...this.#cardStyle(own, own === cards.etcd ? own.ink : text, dashed || unusable),
      ...cardTextStyle,
      // Store the role in the style. Otherwise only the colour would show it, which an importer
      // cannot interpret.
      shows: kind,
    };
    const shape = this.#page.addShape(
      card.box,
      hostLabelLines(card),
      style,
      column && this.#shapes.get(card.inner ?? column),
    );
    this.#shapes.set(card, shape);
    for (const part of parts) {
      const area = this.#drawn.areas.get(part.id);
      if (area === undefined) continue;
      const colours = cards[down || part.down ? 'down' : part.unusable ? 'missing' : part.kind];
      const look = {
        ...roundedStyle(4),
        ...this.#cardStyle(colours, colours.ink, part.learner || part.unusable),
        align: 'left',
        spacingLeft: 3,
        shows: part.kind,
      };
      this.#shapes.set(part, this.#page.addShape(area, [{ text: part.text }], look, shape));
    }
  }

  #addExternalService({ box, name, addresses }: ServiceCard): void {
    const { cards, text } = this.#colours;
    const style = {
      ...roundedStyle(5),
      ...this.#cardStyle(cards.host, text, true),
      ...cardTextStyle,
    };
    this.#page.addShape(box, cardLabelLines(name, addresses).map(asService), style);
  }

  /**
   * Adds a note. One inside a zone becomes its child and moves with it. Others get a dotted line to
   * their owner.
   */
  #addNote({ on = '', rect, heading, lines, leader }: PlacedNote): void {
    const { columns, regions, rows } = this.#drawn.table;
    const drawn = [...columns, ...rows.flatMap(({ cards }) => cards)].find(({ elements }) =>
      elements.includes(on),
    );
    const owner = this.#shapes.get(drawn ?? regions.find(({ id }) => id === on) ?? {});
    const { cards, line } = this.#colours;
    const style = {
      ...roundedStyle(3),
      ...this.#cardStyle(cards.note, cards.note.ink, false),
      align: 'left',
      spacingLeft: 4,
    };
    const label = [
      ...heading.map((text) => ({ text, bold: true })),
      ...lines.map((text) => ({ text })),
    ];
    const isInside = leader.length === 0 && heading.length === 0;
    const shape = this.#page.addShape(rect, label, style, isInside ? owner : undefined);
    if (owner === undefined || isInside) return;
    this.#page.addLine(owner, shape, [], {
      strokeColor: line,
      dashed: 1,
      dashPattern: '1 3',
      endArrow: 'none',
    });
  }

  /**
   * Adds the links. If all sources have the same targets, they are elbow lines that overlap as in
   * the picture. Otherwise they are straight.
   */
  #addLinks(): void {
    const { links, rows } = this.#drawn.table;
    const rowOf = (spot: Bar | Card): number =>
      'row' in spot ? rows.findIndex(({ key }) => key === spot.row) : -1;
    const shared = rows.map(
      ({ key }) => countTargetSets(links.filter(({ to }) => to.row === key)) === 1,
    );
    const named = new Set<Card>();
    for (const { from, to, colour, standby, peers, port, loses } of links) {
      const [source, target] = [this.#shapes.get(from), this.#shapes.get(to)];
      // Skip links that do not lead down to another row. A thick line or a component's text already
      // shows them.
      if (source === undefined || target === undefined || rowOf(to) <= rowOf(from)) continue;
      const along = (middleOf(to) - from.box.x) / from.box.width;
      const exitX = 'row' in from || along < 0 || along > 1 ? 0.5 : Math.round(along * 1000) / 1000;
      const isBus = shared[rowOf(to)] === true && rowOf(to) === rowOf(from) + 1;
      const label = port === undefined || named.has(to) ? [] : [{ text: String(port) }];
      named.add(to);
      this.#page.addLine(source, target, label, {
        ...(isBus && { edgeStyle: 'elbowEdgeStyle', elbow: 'vertical' }),
        exitX,
        exitY: 1,
        entryX: 0.5,
        entryY: 0,
        rounded: 0,
        strokeColor: this.#colours[loses ? 'amber' : colour],
        strokeWidth: 1.5,
        fontColor: this.#colours.muted,
        labelBackgroundColor: 'none',
        dashed: standby ? 1 : undefined,
        endArrow: peers ? 'none' : 'block',
      });
    }
  }

  /** Adds the thick lines between the working etcd members, or load balancers, of a row. */
  #addPeerLines(row: Row): void {
    for (const { joins, colour } of peerLinesOf(row, this.#drawn.table.isCut)) {
      const style = { strokeColor: this.#colours[colour], strokeWidth: 3, endArrow: 'none' };
      for (const pair of joins) {
        const [from, to] = pair.map(({ shape }) => this.#shapes.get(shape));
        if (from !== undefined && to !== undefined) this.#page.addLine(from, to, [], style);
      }
    }
  }

  /** Copies the title, margin labels and legend from the SVG picture. */
  #addTitleAndLegend(): void {
    const { picture, table } = this.#drawn;
    const margin = elementsInSvgLayer(picture, 'labels').filter(
      (each) => each.name === 'text' && boxOf(each).x < left,
    );
    const legend = elementsInSvgLayer(picture, 'legend');
    for (const each of [...elementsInSvgLayer(picture, 'titles'), ...margin, ...legend]) {
      if (each.name === 'text') this.#addText(each);
    }
    for (const each of legend) {
      const { attributes } = each;
      if (each.name === 'rect') {
        const look = {
          fillColor: attributes['fill'],
          strokeColor: attributes['stroke'],
          dashed: 1,
        };
        this.#page.addShape(boxOf(each), [], look);
      }
      const [, x, y, length] =
        /^M([\d.]+) ([\d.]+)h(\d+)/.exec(String(attributes['d']))?.map(Number) ?? [];
      if (x === undefined || y === undefined) continue;
      this.#page.addLine({ x, y }, { x: x + 27, y }, [], {
        strokeColor: attributes['stroke'],
        strokeWidth: attributes['stroke-width'],
        dashed: attributes['stroke-dasharray'] === undefined ? undefined : 1,
        endArrow: length === 20 ? 'block' : 'none',
      });
    }
    const [only, second] = table.endpoints;
    const target = only && this.#shapes.get(only);
    if (only === undefined || target === undefined || second !== undefined || only.state === 'down')
      return;
    const start = { x: left - 30, y: only.box.y + only.box.height / 2 };
    this.#page.addLine(start, target, [], {
      strokeColor: this.#colours.line,
      strokeWidth: 1.5,
      endArrow: 'block',
    });
  }

  #addText(element: SvgElement): void {
    const { attributes, children } = element;
    const size = Number(attributes['font-size'] ?? 12);
    const [text, bold] = [children.join(''), attributes['font-weight'] === 'bold'];
    const { x, y, width } = textBoundingBox({ ...boxOf(element), words: text, size, bold });
    const style = {
      text: '',
      fillColor: 'none',
      strokeColor: 'none',
      align: 'left',
      spacing: 0,
      fontSize: size,
      fontColor: attributes['fill'],
    };
    this.#page.addShape(
      { x, y: y - 0.3 * size, width, height: 1.3 * size },
      [{ text, bold }],
      style,
    );
  }
}

function cardLabelLines(name: string, details: readonly string[]): readonly LabelLine[] {
  return [{ text: name, bold: true, size: 13 }, ...smallLines(details)];
}

const asService = (line: LabelLine): LabelLine => ({ ...line, isService: true });

function hostLabelLines(card: Card): readonly LabelLine[] {
  const { title, lines } = cardTexts(card);
  return [
    ...cardLabelLines(title, lines).map((line, at) =>
      at === 0 && card.serviceTitle !== '' ? asService(line) : line,
    ),
    ...card.serviceLines.map((text) => asService({ text, ...serviceLineStyle })),
  ];
}

function smallLines(texts: readonly string[]): readonly LabelLine[] {
  return texts.filter((text) => text !== '').map((text) => ({ text, size: 11 }));
}

function elementsInSvgLayer(parent: SvgElement, layer: string): readonly SvgElement[] {
  const elements = parent.children.filter((child) => typeof child !== 'string');
  return parent.attributes['class'] === layer
    ? elements
    : elements.flatMap((child) => elementsInSvgLayer(child, layer));
}

function boxOf(element: SvgElement | undefined): DrawioShape['area'] {
  const [x = 0, y = 0, width = 0, height = 0] = ['x', 'y', 'width', 'height'].map((name) =>
    Number(element?.attributes[name] ?? 0),
  );
  return { x, y, width, height };
}
