import type { Severity } from '../../../../verdict/diagnostics/diagnostic.ts';
import { fateStrokes } from '../../../../design/model/fate-icons.ts';
import { kindStrokes } from '../../../../design/model/kind-icons.ts';
import type { CanvasNode } from '../scene/nodes.ts';
import type { Mark } from '../scene/preview.ts';

/** A sign to the right of a shape's name. Colours are theme tokens. */
export type ShapeSign =
  | { readonly strokes: string; readonly ink: string }
  | {
      readonly words: string;
      readonly ink: string;
      readonly fill: string;
      readonly edge: string;
      readonly struck?: boolean;
    };

/* Strokes on a grid of 16 by 16, the same as in the picture of a canvas. */
const disc = 'M8 1a7 7 0 1 0 0 14a7 7 0 1 0 0-14z';
const severityStrokes: Readonly<Record<Severity, string>> = {
  error: 'M5 1h6l4 4v6l-4 4H5l-4-4V5zM5.7 5.7l4.6 4.6M10.3 5.7l-4.6 4.6',
  warning: fateStrokes.unusable,
  info: `${disc}M8 7.5v4M8 4.6v.4`,
};
const markStrokes: Readonly<Record<Mark, string>> = {
  added: `${disc}M5 8h6M8 5v6`,
  removed: `${disc}M5 8h6`,
  changed: 'M2 14l1-4 8-8 3 3-8 8z',
  former: '',
  moved: 'M2 5h12l-3-3M14 11H2l3 3',
};
const scissors =
  'M4 2a2 2 0 1 0 0 4a2 2 0 1 0 0-4zM4 10a2 2 0 1 0 0 4a2 2 0 1 0 0-4zM5.5 5.5L14 13M5.5 10.5L14 3';

const fateInks = {
  failed: '--color-error',
  dead: '--color-text-subtle',
  unusable: '--color-warning',
  impaired: '--color-warning',
} as const;

/** The icon of a shape's kind, on a grid of 24 by 24. */
export function iconOf({ type, data }: CanvasNode): string {
  if (type === 'host') return kindStrokes[data.only ?? 'host'];
  return kindStrokes[type === 'cluster' ? 'etcd' : data.kind];
}

/** The signs of a shape, from its right edge, in the same order as on the shape itself. */
export function signsOf({ data }: CanvasNode): readonly ShapeSign[] {
  const { severity, mark, played } = data;
  const { fate, holds, lost, cutFrom } = played ?? {};
  const signs: ShapeSign[] = [];
  if (fate !== undefined) signs.push({ strokes: fateStrokes[fate], ink: fateInks[fate] });
  if (severity !== undefined) {
    signs.push({ strokes: severityStrokes[severity], ink: `--color-${severity}` });
  }
  if (mark !== undefined) signs.push({ strokes: markStrokes[mark], ink: '--color-accent' });
  if (holds !== undefined || lost !== undefined) {
    signs.push({
      words: 'VIP',
      ink: '--kind-endpoint',
      fill: '--kind-endpoint-soft',
      edge: '--kind-endpoint-border',
      struck: holds === undefined,
    });
  }
  if (cutFrom !== undefined) signs.push({ strokes: scissors, ink: '--color-error' });
  return signs;
}
