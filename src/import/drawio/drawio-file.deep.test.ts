import { base64 } from '@scure/base';
import { deflateSync, strToU8 } from 'fflate';
import { describe, expect, it } from 'vitest';
import { summarizeImport } from '../../testing/imports/imported.ts';
import { withPngText } from '../../format/png-text.ts';
import { extractDrawioXml, importDrawio } from './drawio-file.ts';

const escapeXml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');

function shapeXml(
  id: string,
  value: string,
  [x, y, width = 80, height = 40]: readonly number[],
  style = '',
  parent = '1',
): string {
  return `<mxCell id="${id}" value="${escapeXml(value)}" style="${style}" vertex="1" parent="${parent}"><mxGeometry x="${x}" y="${y}" width="${width}" height="${height}" as="geometry"/></mxCell>`;
}
const edgeXml = (source: string, target: string): string =>
  `<mxCell id="${source}-${target}" edge="1" parent="1" source="${source}" target="${target}"/>`;
const graphModelXml = (cells: string): string =>
  `<mxGraphModel><root><mxCell id="0"/><mxCell id="1" parent="0"/>${cells}</root></mxGraphModel>`;
const drawioFileXml = (...pages: string[]): string =>
  `<mxfile>${pages.map((page, at) => `<diagram name="Page ${at + 1}">${page}</diagram>`).join('')}</mxfile>`;
const drawThree = (draw: (n: number, x: number) => string): string =>
  [1, 2, 3].map((n) => draw(n, 300 * n)).join('');

const balancer = shapeXml('lb', 'HAProxy 10.0.0.5', [600, 0]);
const plain =
  balancer +
  drawThree(
    (n, x) => shapeXml(`m${n}`, `master-${n} 10.0.0.1${n}`, [x, 200]) + edgeXml('lb', `m${n}`),
  );

function designsIn(content: string | Uint8Array) {
  const xml = extractDrawioXml(typeof content === 'string' ? strToU8(content) : content);
  return importDrawio(xml ?? '', 'cluster.drawio').map(summarizeImport);
}

const cluster = {
  masters: ['master-1 10.0.0.11', 'master-2 10.0.0.12', 'master-3 10.0.0.13'],
  links: ['forwards', 'forwards', 'forwards'],
};

function clusterIn(content: string | Uint8Array) {
  const [design] = designsIn(content);
  return { masters: design?.masters, links: design?.topology.links.map(({ kind }) => kind) };
}

describe('as draw.io saves it', () => {
  const png = Uint8Array.from([
    0x89,
    0x50,
    0x4e,
    0x47,
    13,
    10,
    26,
    10,
    0,
    0,
    0,
    13,
    ...strToU8('IHDR'),
    ...new Uint8Array(17),
  ]);

  it.each([
    ['plain', drawioFileXml(graphModelXml(plain))],
    [
      'with a byte order mark',
      `\uFEFF<?xml version="1.0"?>\r\n${drawioFileXml(graphModelXml(plain))}`,
    ],
    ['copied', graphModelXml(plain)],
    [
      'compressed',
      drawioFileXml(base64.encode(deflateSync(strToU8(encodeURIComponent(graphModelXml(plain)))))),
    ],
    [
      'in an SVG picture',
      `<svg content="${escapeXml(drawioFileXml(graphModelXml(plain)))}"><g/></svg>`,
    ],
    [
      'in a PNG picture',
      withPngText(png, 'mxfile', encodeURIComponent(drawioFileXml(graphModelXml(plain)))),
    ],
  ])('%s', (_, content) => expect(clusterIn(content)).toEqual(cluster));

  it('with one design for each page that has shapes', () => {
    expect(
      designsIn(drawioFileXml(graphModelXml(plain), graphModelXml(''), graphModelXml(plain))).map(
        ({ topology }) => topology.metadata.name,
      ),
    ).toEqual(['Page 1', 'Page 3']);
  });
});

describe('as people draw', () => {
  it.each<[string, (n: number, x: number) => string]>([
    [
      'labels with HTML',
      (n, x) =>
        shapeXml(`m${n}`, `<div><b>master-${n}</b></div><div>10.0.0.1${n}&nbsp;</div>`, [x, 200]) +
        edgeXml('lb', `m${n}`),
    ],
    [
      'icons with texts below them',
      (n, x) =>
        shapeXml(`m${n}`, '', [x, 200], 'shape=image') +
        shapeXml(`t${n}`, `master-${n}`, [x, 240, 80, 15], 'text;') +
        shapeXml(`a${n}`, `10.0.0.1${n}`, [x, 255, 80, 15], 'text;') +
        edgeXml('lb', `m${n}`),
    ],
    [
      'lines to groups',
      (n, x) =>
        shapeXml(`g${n}`, '', [x, 200, 90, 50], 'group') +
        shapeXml(`m${n}`, `master-${n} 10.0.0.1${n}`, [0, 0], '', `g${n}`) +
        edgeXml('lb', `g${n}`),
    ],
    [
      'lines that end near a shape',
      (n, x) =>
        `${shapeXml(`m${n}`, `master-${n} 10.0.0.1${n}`, [x, 200])}<mxCell id="e${n}" edge="1" parent="1" source="lb"><mxGeometry><mxPoint x="${x + 40}" y="195" as="targetPoint"/></mxGeometry></mxCell>`,
    ],
    [
      'shapes with data',
      (n, x) =>
        `<object id="m${n}" label="master-${n} %ip%" ip="10.0.0.1${n}">${shapeXml('', '', [x, 200]).replace('id="" ', '')}</object>${edgeXml('lb', `m${n}`)}`,
    ],
  ])('%s', (_, draw) =>
    expect(clusterIn(graphModelXml(balancer + drawThree(draw)))).toEqual(cluster),
  );

  it('boxes behind shapes', () => {
    const zones = drawThree((n, x) => shapeXml(`z${n}`, `Zone ${n}`, [x - 20, 150, 200, 200]));
    const [design] = designsIn(graphModelXml(zones + plain));
    expect(design?.topology.hosts.map(({ failureDomain }) => failureDomain)).toEqual([
      undefined,
      'zone-1',
      'zone-2',
      'zone-3',
    ]);
  });

  it('a hidden layer', () => {
    expect(
      clusterIn(
        graphModelXml(
          `${plain}<mxCell id="old" parent="0" visible="0"/>${shapeXml('m4', 'master-4', [0, 500], '', 'old')}`,
        ),
      ),
    ).toEqual(cluster);
  });

  it('one shape for all masters', () => {
    const [design] = designsIn(
      graphModelXml(balancer + shapeXml('m', 'Control plane', [0, 200]) + edgeXml('lb', 'm')),
    );
    expect(design?.unknown).toContain('masters');
  });
});

it.each([
  [drawioFileXml('not Base64'), 'damaged'],
  ['<mxfile><diagram></mxfile>', 'damaged'],
  [drawioFileXml(graphModelXml('')), 'no shapes'],
  [
    graphModelXml(
      Array.from({ length: 99 }, (_, n) => shapeXml(`b${n}`, 'box', [0, 0, n + 1, n + 1])).join(''),
    ),
    'has boxes nested more than',
  ],
  [graphModelXml(shapeXml('a', 'Kitchen', [0, 0], '', 'a')), 'not about a control plane'],
  [graphModelXml(shapeXml('a', 'x', [0, 0]).repeat(2_001)), 'more than 2'],
])('refuses a drawing with its reason %#', (content, reason) => {
  expect(() => designsIn(content)).toThrow(reason);
});

it.each(['as containers', 'by their places'])('refuses many boxes inside each other, %s', (how) => {
  const boxes = Array.from({ length: 1900 }, (_, at) => {
    const size = [9000 - 4 * at, 9000 - 4 * at];
    return how === 'as containers'
      ? shapeXml(`b${at}`, 'zone', [1, 1, ...size], '', at === 0 ? '1' : `b${at - 1}`)
      : shapeXml(`b${at}`, 'zone', [at, at, ...size]);
  });
  expect(() => designsIn(drawioFileXml(graphModelXml(boxes.join(''))))).toThrow(
    'has boxes nested more than',
  );
});

describe('a text without a line or a border', () => {
  const hostCountWith = (cells: string) =>
    designsIn(drawioFileXml(graphModelXml(plain + cells)))[0]?.topology.hosts.length;

  it.each([
    'Load balancer',
    'Masters',
    'Control plane nodes',
    '3 masters',
    'Workers',
    'etcd',
    '负载均衡层',
  ])('is no host if it is the caption “%s”', (label) =>
    expect(hostCountWith(shapeXml('t', label, [0, 200], 'text;html=1;'))).toBe(4),
  );

  it.each([
    ['master-4', 'text;', 5],
    ['worker 10.0.0.21', 'text;', 5],
    ['2 workers', 'text;', 6],
    ['Worker', 'text;strokeColor=#000000;', 5],
  ])('differs from “%s” with the style %s', (label, style, count) => {
    expect(hostCountWith(shapeXml('t', label, [0, 200], style))).toBe(count);
  });
});
