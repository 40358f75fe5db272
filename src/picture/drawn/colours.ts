import type { VerdictColour } from '../../verdict/analysis/colour-of-states.ts';

/** Text, fill and edge of one kind of card. */
export interface CardColours {
  readonly ink: string;
  readonly fill: string;
  readonly edge: string;
}

export type CardKind =
  | 'endpoint'
  | 'load-balancer'
  | 'control-plane'
  | 'etcd'
  | 'worker'
  | 'host'
  | 'note'
  | 'down'
  | 'missing';

export interface PictureColours {
  readonly ground: string;
  readonly zone: string;
  readonly region: string;
  readonly frame: string;
  readonly bad: string;
  readonly good: string;
  /** The colour for lost requests, and for a verdict that depends on an open question. */
  readonly amber: string;
  readonly text: string;
  readonly muted: string;
  readonly line: string;
  readonly etcdLine: string;
  readonly cards: Readonly<Record<CardKind, CardColours>>;
}

const cardColours = (ink: string, fill: string, edge: string): CardColours => ({ ink, fill, edge });

/**
 * The colours of the canvas, with darker edges for paper. Each light value must map to one dark
 * value, because a picture that follows the viewer's theme replaces colours by value.
 */
export const pictureColours: Readonly<Record<'light' | 'dark', PictureColours>> = {
  light: {
    ground: '#ffffff',
    zone: '#f7f8fa',
    region: '#eceff3',
    frame: '#c9d0d9',
    bad: '#b3261e',
    good: '#1a6f3e',
    amber: '#9a5b00',
    text: '#1a1f27',
    muted: '#4d5563',
    line: '#5f6775',
    etcdLine: '#c2561f',
    cards: {
      endpoint: cardColours('#6b39a3', '#f1eafa', '#b08fd6'),
      'load-balancer': cardColours('#0b6b66', '#dff3f0', '#5fb0a6'),
      'control-plane': cardColours('#2453ad', '#e5edfb', '#85a6e4'),
      etcd: cardColours('#3a1600', '#ff9966', '#d9692e'),
      worker: cardColours('#4c5666', '#ebeef2', '#b3bcc8'),
      host: cardColours('#4c5667', '#fffffe', '#b0b9c5'),
      note: cardColours('#54440a', '#fff7d1', '#e2cd74'),
      down: cardColours('#4e5664', '#e3e5e9', '#8f97a3'),
      missing: cardColours('#4c5668', '#fffffd', '#7f8896'),
    },
  },
  dark: {
    ground: '#0f1216',
    zone: '#161a20',
    region: '#0b0d11',
    frame: '#39424e',
    bad: '#ff8a80',
    good: '#6ccb95',
    amber: '#f0bd66',
    text: '#e4e8ee',
    muted: '#abb4c0',
    line: '#8c97a6',
    etcdLine: '#ff9967',
    cards: {
      endpoint: cardColours('#c9a5f0', '#2a1f3a', '#6f50a0'),
      'load-balancer': cardColours('#6fd0c6', '#12312f', '#2f7d71'),
      'control-plane': cardColours('#93b7f6', '#1a2a48', '#4567ad'),
      etcd: cardColours('#3a1600', '#ff9966', '#ff9966'),
      worker: cardColours('#aab4c2', '#262d37', '#4d5867'),
      host: cardColours('#aab4c2', '#1e232b', '#4d596a'),
      note: cardColours('#f0e3a4', '#39330f', '#6e6224'),
      down: cardColours('#aab3bf', '#2b3037', '#6b7480'),
      missing: cardColours('#aab4c2', '#0f1216', '#7c8796'),
    },
  },
};

/** The hex colour for a verdict's green, amber or red. `plain` if the verdict has no colour. */
export function hexOfVerdictColour(
  colours: PictureColours,
  colour: VerdictColour | undefined,
  plain = colours.text,
): string {
  return colour === undefined
    ? plain
    : { green: colours.good, amber: colours.amber, red: colours.bad }[colour];
}

/** Each light colour with the dark one that takes its place. */
export function lightToDarkColours(): ReadonlyMap<string, string> {
  const dark = coloursOf(pictureColours.dark);
  return new Map(coloursOf(pictureColours.light).map((light, at) => [light, dark[at] ?? light]));
}

function coloursOf({ cards, ...others }: PictureColours): string[] {
  return [
    ...Object.values(others),
    ...Object.values(cards).flatMap(({ ink, fill, edge }) => [ink, fill, edge]),
  ];
}
