import type { Rect } from './rect.ts';

export type ShapeKind = 'failure-domain' | 'host' | 'stack' | 'component' | 'endpoint' | 'service';

export interface Shape {
  /** The id of the element shown. A stack of workers has the id of its first host. */
  readonly id: string;
  readonly kind: ShapeKind;
  /** Position and size, relative to the canvas and not to the parent. */
  readonly rect: Rect;
  /** The domain or host that contains the shape. Undefined on the canvas. */
  readonly parent: string | undefined;
  /** Nesting depth. 0 for a shape directly on the canvas. */
  readonly depth: number;
  /** For a shape that was moved by hand: its position in the automatic layout, if it has one. */
  readonly slot?: Rect;
  /** Ids of the hosts of a stack. They have no shapes of their own. */
  readonly hosts?: readonly string[];
  /** For a service: its id, and its hosts on the card around it. It has a shape on each such card. */
  readonly service?: { readonly id: string; readonly hosts: readonly string[] };
}
