import { expect, it } from 'vitest';
import { createAriaLabeller } from './name-shapes.ts';
import type { CanvasNode } from './node-types.ts';

const shape = (id: string): CanvasNode =>
  ({ id, position: { x: 0, y: 0 }, data: {} }) as CanvasNode;

it('names shapes with an element, and keeps their objects if unchanged', () => {
  const name = createAriaLabeller();
  const asked: string[] = [];
  const say = (id: string): string => {
    asked.push(id);
    return `Host ${id}`;
  };
  const nodes = [shape('a')];
  const first = name(nodes, say);
  expect(first.map(({ ariaLabel }) => ariaLabel)).toEqual(['Host a']);
  expect(asked).toEqual(['a']);
  expect(name([...nodes], say)[0]).toBe(first[0]);
  expect(name(nodes, (id) => `Moved ${id}`)[0]?.ariaLabel).toBe('Moved a');
});
