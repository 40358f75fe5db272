import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { emptyTopology, type Topology } from '../../design/model/topology.ts';
import { svgMarkup } from '../../format/svg-element.ts';
import {
  withoutServices,
  withServiceEntries,
  withServiceHosts,
  withServices,
} from '../../testing/designs/with-services.ts';
import { descriptionOf, drawPictureWithBoxes } from './draw-picture.ts';
import type { PictureOptions } from './options.ts';
import { bottomOf, rightOf, type Card } from './table.ts';

function draw(design: Topology, options: Partial<PictureOptions> = {}) {
  const drawn = drawPictureWithBoxes(indexTopology(design), {
    language: 'en',
    theme: 'light',
    ...options,
  });
  const cards = drawn.table.rows.flatMap((row) => row.cards);
  const cardOf = (host: string): Card => cards.find(({ elements }) => elements.includes(host))!;
  return { ...drawn, cardOf, svg: svgMarkup(drawn.picture) };
}

it('titles a host without a role with its service, and describes all services', () => {
  const { svg, picture } = draw(withServices);
  expect(svg).toMatch(/"bold">Bastion<\/text>\s*<text[^>]*>util-1</);
  expect(descriptionOf(picture)).toContain(
    'Services: Bastion on util-1; Harbor on util-2. External services: Ingress (apps.shop.de).',
  );
  expect(draw(withServices, { addresses: false }).svg).not.toContain('shop.de');
});

it('keeps the name of a host with a role as its title', () => {
  const hosts = withoutServices.hosts.map((host) => ({ ...host, services: ['Loki'] }));
  expect(draw({ ...withoutServices, hosts }).cardOf(hosts[0]!.id)).toMatchObject({
    serviceTitle: '',
    serviceLines: ['runs Loki'],
  });
});

it('names 12 services in a stack, and keeps a failed host out of it', () => {
  const names = Array.from({ length: 14 }, (_, at) => [`App ${at + 1}`]);
  const design = withServiceHosts(withoutServices, names);
  expect(draw(design).cardOf('util-1').serviceLines.slice(-2)).toEqual([
    'App 11',
    'and 3 more services',
  ]);
  const { cardOf } = draw(design, { failed: ['util-13', 'util-14'] });
  expect(cardOf('util-1').serviceLines).toEqual(names.slice(0, 12).flat());
  expect(cardOf('util-14')).toMatchObject({ down: true, serviceLines: ['App 13', 'App 14'] });
});

it.each([true, false])(
  'finds the host of a setting by its full name (addresses: %s)',
  (addresses) => {
    const plain = withServiceHosts(withoutServices, [[], []]);
    const hosts = plain.hosts.map((host, at) => ({
      ...host,
      name: `ip-10-9-0-${at + 10}.corp.de`,
    }));
    const cluster = { ...plain.cluster, imageRegistry: hosts.at(-1)!.name };
    const { cardOf, externalServices } = draw({ ...plain, hosts, cluster }, { addresses });
    expect([cardOf('util-2').services, externalServices]).toEqual([['Image registry'], []]);
  },
);

it.each([withoutServices, emptyTopology('a')])(
  'fits external services into the picture',
  (design) => {
    const entries = Array.from({ length: 30 }, (_, at) => ({
      name: `${at} ${(at % 2 === 0 ? 'W' : '服务').repeat(at * 3)}`,
      addresses: Array.from({ length: at % 7 }, () => 'x'.repeat(at * 3)),
    }));
    const { externalServices: cards, picture } = draw(withServiceEntries(design, entries));
    expect(cards).toHaveLength(30);
    for (const [at, card] of cards.entries()) {
      expect(rightOf(card)).toBeLessThan(Number(picture.attributes['width']));
      expect(bottomOf(card)).toBeLessThan(Number(picture.attributes['height']));
      const next = cards[at + 1]?.box;
      expect(!next || next.x > rightOf(card) || next.y > bottomOf(card)).toBe(true);
    }
  },
);
