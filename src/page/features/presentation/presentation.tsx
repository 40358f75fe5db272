import {
  CircleCheck,
  Info,
  CircleX,
  ChevronLeft,
  ChevronRight,
  NotebookText,
  X,
  TriangleAlert,
} from 'lucide-react';
import { useEffect, useMemo, useState, type KeyboardEvent, type ReactElement } from 'react';
import { svgMarkup } from '../../../format/svg-element.ts';
import { drawDesignForSlide } from '../../../picture/slides/slide-picture.ts';
import type { ToldSlide } from '../../../picture/slides/simulate-slide.ts';
import { pictureColours } from '../../../picture/drawn/colours.ts';
import { useTheme } from '../../platform/react/theme.ts';
import { useSession, useText, useTopologyIndex } from '../../platform/react/workspace.tsx';
import { FullWindow } from '../../ui/full-window.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { testIds } from '../../ui/test-ids.ts';
import { VisuallyHidden } from '../../ui/visually-hidden.tsx';
import styles from './presentation.module.css';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSlidesAndStartIndex, useDescribedSlides } from './use-slides.ts';
import { useSwipe } from './use-swipe.ts';
import { texts } from './texts.ts';
import { useDesignTitle } from '../../platform/react/use-design-title.ts';

const signs = { green: CircleCheck, amber: TriangleAlert, red: CircleX };

/** Shows the effects of one failure per slide, full screen. Turn slides by key, button or swipe. */
export function Presentation(): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const set = useSession((state) => state.set);
  const design = useDesignTitle();
  const { shown, first } = useSlidesAndStartIndex();
  const theme = useTheme();
  const slides = useDescribedSlides(shown);
  const [at, setAt] = useState(first);
  const [notes, setNotes] = useState(false);
  const last = slides.length - 1;
  const slide = slides[Math.min(at, last)];
  const goTo = (next: number): void => setAt(Math.max(0, Math.min(last, next)));
  const leave = (): void => set({ dialog: null });
  useCloseOnFullScreenExit(leave);
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = slideStepOfKey(event);
    if (step === undefined) return;
    event.preventDefault();
    goTo(step === 'first' ? 0 : step === 'last' ? last : at + step);
  };
  const swipe = useSwipe((step) => goTo(at + step));
  if (slide === undefined) return <></>;
  const title = say(slide.title);
  const [lost, effect, note] = [slide.lost, slide.effect, slide.note].map((each) =>
    each === undefined ? '' : say(each),
  );
  const Sign = slide.tone === undefined ? Info : signs[slide.tone];
  const progress = t('progress', { number: at + 1, of: slides.length });
  return (
    <FullWindow
      title={t('of', { name: design })}
      onClose={leave}
      onKeyDown={onKeyDown}
      testId={testIds.presentation}
    >
      <div
        className={styles['stage']}
        data-notes={notes || undefined}
        style={{ background: pictureColours[theme].ground }}
        {...swipe}
      >
        <header className={styles['head']}>
          <h2 data-tone={slide.tone}>
            <Sign viewBox="0 0 24 24" aria-hidden />
            {say(slide.result)}
          </h2>
          <p className={styles['outcome']}>
            <b>{lost}</b> {effect} <span>{note}</span>
          </p>
          {slide.steps.length > 0 && (
            <p className={styles['steps']}>{slide.steps.map(say).join(t('separator'))}</p>
          )}
        </header>
        <SlidePicture key={slide.slide.id} told={slide} title={title} />
        {notes && <SpeakerNotes told={slide} />}
        <footer className={styles['foot']}>
          <span className={styles['design']}>{design}</span>
          <nav className={styles['turn']} aria-label={t('turn')}>
            <IconButton
              icon={ChevronLeft}
              label={t('previous')}
              tooltipSide="top"
              disabled={at === 0}
              onClick={() => goTo(at - 1)}
            />
            <span className={styles['count']}>{progress}</span>
            <IconButton
              icon={ChevronRight}
              label={t('next')}
              tooltipSide="top"
              disabled={at === last}
              onClick={() => goTo(at + 1)}
            />
            <IconButton
              icon={NotebookText}
              label={t('notes')}
              tooltipSide="top"
              pressed={notes}
              onClick={() => setNotes(!notes)}
            />
            <IconButton
              icon={X}
              label={t('leave')}
              shortcut="Escape"
              tooltipSide="top"
              onClick={leave}
            />
          </nav>
        </footer>
        <VisuallyHidden>
          <span aria-live="polite">{`${progress}. ${say(slide.result)}. ${lost} ${effect} ${note}`}</span>
        </VisuallyHidden>
      </div>
    </FullWindow>
  );
}

/** How a key moves through the slides. Space and Enter are ignored on a focused button. */
function slideStepOfKey(event: KeyboardEvent): number | 'first' | 'last' | undefined {
  if (event.ctrlKey || event.metaKey || event.altKey) return undefined;
  const onButton = event.target instanceof HTMLButtonElement;
  switch (event.key) {
    case ' ':
      if (onButton) return undefined;
      return event.shiftKey ? -1 : 1;
    case 'Enter':
      return onButton ? undefined : 1;
    case 'ArrowRight':
    case 'ArrowDown':
    case 'PageDown':
      return 1;
    case 'ArrowLeft':
    case 'ArrowUp':
    case 'PageUp':
      return -1;
    case 'Home':
      return 'first';
    case 'End':
      return 'last';
    default:
      return undefined;
  }
}

/** Escape leaves full screen without a key event for the page. Close the presentation as well. */
function useCloseOnFullScreenExit(leave: () => void): void {
  useEffect(() => {
    let was = document.fullscreenElement !== null;
    const onChange = (): void => {
      const is = document.fullscreenElement !== null;
      if (was && !is) leave();
      was = is;
    };
    document.addEventListener('fullscreenchange', onChange);
    return () => {
      document.removeEventListener('fullscreenchange', onChange);
    };
    // oxlint-disable-next-line react/exhaustive-deps -- only the first one counts
  }, []);
  useEffect(
    () => () => {
      if (document.fullscreenElement !== null) {
        void document.exitFullscreen().catch(() => undefined);
      }
    },
    [],
  );
}

/**
 * The design with the simulated failures. As an image, it cannot run scripts, whatever the names
 * contain.
 */
function SlidePicture({ told, title }: { told: ToldSlide; title: string }): ReactElement {
  const index = useTopologyIndex();
  const theme = useTheme();
  const { language, say } = useText();
  const picture = useMemo(
    () => svgMarkup(drawDesignForSlide(index, told, { theme, language })),
    [index, theme, language, told],
  );
  const address = useMemo(
    () => `data:image/svg+xml;charset=utf-8,${encodeURIComponent(picture)}`,
    [picture],
  );
  return (
    <div className={styles['picture']}>
      <img src={address} alt={`${title}. ${say(told.report.sentence)}`} />
    </div>
  );
}

/** Speaker notes with the reasons and durations. */
function SpeakerNotes({ told: { report, times } }: { told: ToldSlide }): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  return (
    <section className={styles['notes']} aria-label={t('notes')}>
      <p>{say(report.sentence)}</p>
      {times.length > 0 && (
        <ul aria-label={t('times')}>
          {times.map((time) => (
            <li key={say(time)}>{say(time)}</li>
          ))}
        </ul>
      )}
    </section>
  );
}
