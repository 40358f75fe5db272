// @vitest-environment jsdom
import { expect, it } from 'vitest';
import type { CanvasLink } from '../scene/links.ts';
import type { CanvasNode } from '../scene/node-types.ts';
import { createDragCarrier } from './carrier.ts';

const nodes = [{ id: 'h1' }, { id: 'c1', parentId: 'h1' }, { id: 'h2' }] as CanvasNode[];

function createCanvas(): HTMLElement {
  const element = document.createElement('div');
  for (const { id } of nodes) {
    const node = document.createElement('div');
    node.className = 'react-flow__node';
    node.dataset['id'] = id;
    element.append(node);
  }
  return element;
}

const translationsOf = (element: HTMLElement): string[] =>
  Array.from(element.children, (node) => (node as HTMLElement).style.translate);

it('moves shapes with everything in them, and puts them down', () => {
  const element = createCanvas();
  const carrier = createDragCarrier(element, nodes, [], new Set(['h1']));
  if (carrier === 'react') throw new Error('no links');
  carrier.carry({ x: 3, y: -4 });
  expect(translationsOf(element)).toEqual(['3px -4px', '3px -4px', '']);
  carrier.putDown();
  expect(translationsOf(element)).toEqual(['', '', '']);
});

it('leaves shapes with links to React', () => {
  const links = [{ source: 'c1', target: 'h2' }] as CanvasLink[];
  expect(createDragCarrier(createCanvas(), nodes, links, new Set(['h1']))).toBe('react');
});
