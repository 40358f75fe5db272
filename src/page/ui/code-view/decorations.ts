import {
  RangeSet,
  type EditorState,
  type Extension,
  type Range,
  type Text,
} from '@codemirror/state';
import { Decoration, EditorView, GutterMarker, gutterLineClass } from '@codemirror/view';
import type { CodeMarker } from './types.ts';

class LineClass extends GutterMarker {
  override elementClass: string;

  constructor(name: string) {
    super();
    this.elementClass = name;
  }

  override eq(other: LineClass): boolean {
    return other.elementClass === this.elementClass;
  }
}

const changedLine = Decoration.line({ class: 'cm-changedLine' });
const changedGutter = new LineClass('cm-changedGutter');
const markerGutter = new LineClass('cm-markerGutter');

/** Start positions of the given lines. Numbers outside the text are skipped. */
function lineStarts(doc: Text, numbers: readonly number[]): number[] {
  return [...new Set(numbers)]
    .filter((number) => Number.isInteger(number) && number >= 1 && number <= doc.lines)
    .toSorted((a, b) => a - b)
    .map((number) => doc.line(number).from);
}

/** Highlights changed lines and their line numbers. */
export function highlightChangedLines(numbers: readonly number[]): Extension {
  const starts = (state: EditorState): number[] => lineStarts(state.doc, numbers);
  return [
    EditorView.decorations.compute(['doc'], (state) =>
      Decoration.set(starts(state).map((at) => changedLine.range(at))),
    ),
    gutterLineClass.compute(['doc'], (state) =>
      RangeSet.of(starts(state).map((at) => changedGutter.range(at))),
    ),
  ];
}

/** The range to underline: the word at the marker, or the last character of the line. */
export function markerSpan(doc: Text, marker: CodeMarker): { from: number; to: number } {
  const line = doc.line(Math.max(1, Math.min(doc.lines, marker.line)));
  const column = Math.max(0, Math.min(line.length, marker.column - 1));
  const [word = ''] = /^[\p{L}\p{N}_.-]+|^./u.exec(line.text.slice(column)) ?? [];
  const from = line.from + (word === '' ? Math.max(0, column - 1) : column);
  return { from, to: Math.max(from, line.from + column + word.length) };
}

/** Underlines errors and highlights their lines. */
export function markErrors(markers: readonly CodeMarker[]): Extension {
  return [
    EditorView.decorations.compute(['doc'], (state) => {
      const ranges: Range<Decoration>[] = [];
      for (const marker of markers) {
        const { from, to } = markerSpan(state.doc, marker);
        if (from === to) continue;
        const attributes = { title: marker.message };
        ranges.push(Decoration.mark({ class: 'cm-marker', attributes }).range(from, to));
      }
      return Decoration.set(ranges, true);
    }),
    gutterLineClass.compute(['doc'], (state) => {
      const starts = lineStarts(
        state.doc,
        markers.map(({ line }) => Math.max(1, Math.min(state.doc.lines, line))),
      );
      return RangeSet.of(starts.map((at) => markerGutter.range(at)));
    }),
  ];
}
