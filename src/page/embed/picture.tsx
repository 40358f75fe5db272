/* oxlint-disable jsx-a11y/no-noninteractive-tabindex -- what is moved has to be reachable by keyboard */
/* oxlint-disable jsx-a11y/no-noninteractive-element-interactions -- zoom and pan, besides the buttons */
import { Maximize, Minus, Plus } from 'lucide-react';
import { memo, useMemo, useRef, type KeyboardEvent, type ReactNode } from 'react';
import { pictureColours } from '../../picture/drawn/colours.ts';
import type { EmbedDrawing, EmbedLook } from '../platform/embed/embed-drawing.ts';
import { useMedia } from '../platform/react/media.ts';
import { svgNode } from '../platform/react/svg-node.ts';
import { cx } from '../ui/cx.ts';
import { SeverityIcon } from '../ui/severity-icon.tsx';
import hidden from '../ui/visually-hidden.module.css';
import styles from './embed.module.css';
import { severityTexts, texts, type Translator } from './texts.ts';
import { usePan } from './use-pan.ts';
import { usePanZoomView } from './use-pan-zoom-view.ts';

const zoomStep = 1.2;
/** Distance that an arrow key moves the drawing, in CSS pixels. */
const panStep = 60;

export interface PictureProps {
  readonly title: string;
  readonly theme: 'light' | 'dark';
  readonly draw: (look: EmbedLook) => EmbedDrawing;
  readonly speech: Translator;
}

/**
 * A read-only picture of the design. Pan by dragging or arrow keys, zoom by keys, buttons, pinch or
 * wheel.
 */
export function EmbeddedPicture({ title, theme, draw, speech }: PictureProps): ReactNode {
  const { pick } = speech;
  const frame = useRef<HTMLElement>(null);
  const isUpright = useMedia('(width < 600px) and (orientation: portrait)');
  const { picture, shapes, badges } = useMemo(
    () => draw({ theme, isUpright }),
    [draw, theme, isUpright],
  );
  const { width, height } = picture.attributes;
  const { view, move, zoom, showAll } = usePanZoomView(frame, Number(width), Number(height));
  const dragging = usePan(frame, move, zoom);
  const handlePanZoomKey = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const act = {
      ArrowLeft: () => move(panStep, 0),
      ArrowRight: () => move(-panStep, 0),
      ArrowUp: () => move(0, panStep),
      ArrowDown: () => move(0, -panStep),
      '+': () => zoom(zoomStep),
      '=': () => zoom(zoomStep),
      '-': () => zoom(1 / zoomStep),
      '0': showAll,
    }[event.key];
    if (act === undefined) return;
    event.preventDefault();
    act();
  };
  const buttons = [
    { label: pick(texts.zoomIn), Icon: Plus, act: () => zoom(zoomStep) },
    { label: pick(texts.zoomOut), Icon: Minus, act: () => zoom(1 / zoomStep) },
    { label: pick(texts.fit), Icon: Maximize, act: showAll },
  ];
  return (
    <main className={styles['stage']}>
      <section
        ref={frame}
        className={cx(styles['frame'], dragging && styles['dragging'])}
        aria-label={pick(texts.design, { name: title })}
        aria-describedby="keys"
        tabIndex={0}
        style={{ background: pictureColours[theme].ground }}
        onKeyDown={handlePanZoomKey}
      >
        <div
          className={styles['world']}
          style={
            view === null
              ? { visibility: 'hidden' }
              : { transform: `translate(${view.x}px, ${view.y}px) scale(${view.scale})` }
          }
        >
          <Drawing picture={picture} />
          <Elements shapes={shapes} speech={speech} />
          <Badges badges={badges} />
        </div>
      </section>
      <p id="keys" className={hidden['hidden']}>
        {pick(texts.keys)}
      </p>
      <div className={styles['buttons']} role="toolbar" aria-label={pick(texts.view)}>
        {buttons.map(({ label, Icon, act }) => (
          <button key={label} type="button" title={label} aria-label={label} onClick={act}>
            <Icon size={15} aria-hidden />
          </button>
        ))}
      </div>
    </main>
  );
}

/** Hidden from screen readers, which read the list of elements. */
const Drawing = memo(function Drawing({ picture }: Pick<EmbedDrawing, 'picture'>): ReactNode {
  return <div aria-hidden>{svgNode(picture)}</div>;
});

type ElementsProps = Pick<EmbedDrawing, 'shapes'> & Pick<PictureProps, 'speech'>;

/** The list for screen readers. Each element is where the picture shows it. */
const Elements = memo(function Elements({ shapes, speech: { pick } }: ElementsProps): ReactNode {
  return (
    <ul className={styles['elements']} aria-label={pick(texts.elements)}>
      {shapes.map(({ area: { x, y, width, height }, kind, label, severity }) => {
        const words = [kind, label, severity && pick(severityTexts[severity])];
        const text = words.filter(Boolean).join(' ');
        return (
          <li key={`${x} ${y} ${text}`} title={kind} style={{ left: x, top: y, width, height }}>
            <span className={hidden['hidden']}>{text}</span>
          </li>
        );
      })}
    </ul>
  );
});

function Badges({ badges }: Pick<EmbedDrawing, 'badges'>): ReactNode {
  return badges.map(({ area: { x, y, width }, severity }) => (
    <span key={`${x} ${y}`} className={styles['badge']} style={{ left: x + width, top: y }}>
      <SeverityIcon severity={severity} size={14} />
    </span>
  ));
}
