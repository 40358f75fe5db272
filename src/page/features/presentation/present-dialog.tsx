import { ArrowDown, ArrowUp, FileImage, Image, Play } from 'lucide-react';
import { useRef, useState, type ReactElement } from 'react';
import { message, type Localized } from '../../../design/model/message.ts';
import type { Slide } from '../../../picture/slides/slides.ts';
import { saveFile } from '../../platform/browser/files.ts';
import { startPresentation } from '../../platform/react/start-presentation.ts';
import { useTheme } from '../../platform/react/theme.ts';
import {
  useSession,
  useText,
  useTopologyIndex,
  useWorkspace,
} from '../../platform/react/workspace.tsx';
import { announce } from '../../ui/announce.ts';
import { Button } from '../../ui/button.tsx';
import { Checkbox } from '../../ui/checkbox.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import { exportSlides } from './export-slides.ts';
import styles from './presentation.module.css';
import { severityOfColour } from '../../platform/react/severity-of-colour.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSlides, useDescribedSlides, type Slides } from './use-slides.ts';
import { texts } from './texts.ts';
import { downloadName } from '../../platform/export/download-name.ts';

const failed: Localized = {
  en: 'The pictures could not be created: {error}. The design is unchanged. Please report this.',
};

/** Chooses and orders the slides, then starts the presentation or exports them as pictures. */
export function PresentDialog(): ReactElement {
  const t = useTexts(texts);
  const { session } = useWorkspace();
  const set = useSession((state) => state.set);
  const all = useSlides();
  const { shown, others } = all;
  const start = useRef<HTMLButtonElement>(null);
  const exporting = useSlideExport(shown);
  return (
    <Dialog
      size="l"
      onClose={() => set({ dialog: null })}
      title={t('title')}
      description={t('description')}
      initialFocus={start}
      footer={
        <>
          <span className={styles['progress']} aria-live="polite">
            {exporting.picture > 0 &&
              t('exporting', { number: exporting.picture, of: shown.length })}
          </span>
          <Button
            icon={FileImage}
            disabled={shown.length === 0 || exporting.picture > 0}
            onClick={() => void exporting.run('svg')}
          >
            {t('exportSvg')}
          </Button>
          <Button
            icon={Image}
            disabled={shown.length === 0 || exporting.picture > 0}
            onClick={() => void exporting.run('png')}
          >
            {t('exportPng')}
          </Button>
          <Button
            ref={start}
            variant="primary"
            icon={Play}
            disabled={shown.length === 0}
            onClick={() => startPresentation(session)}
          >
            {t('start')}
          </Button>
        </>
      }
    >
      <SlideList all={all} slides={shown} shown />
      {shown.length === 0 && <p className={styles['quiet']}>{t('nothing')}</p>}
      {others.length > 0 && (
        <>
          <h3 className={styles['groupTitle']}>{t('others')}</h3>
          <SlideList all={all} slides={others} shown={false} />
        </>
      )}
    </Dialog>
  );
}

interface SlideListProps {
  readonly all: Slides;
  readonly slides: readonly Slide[];
  /** Whether the list contains the chosen slides. */
  readonly shown: boolean;
}

function SlideList({ all, slides, shown }: SlideListProps): ReactElement {
  const t = useTexts(texts);
  const told = useDescribedSlides(slides);
  const { say } = useText();
  const ids = all.shown.map(({ id }) => id);
  const move = (at: number, by: 1 | -1, title: string): void => {
    const next = [...ids];
    const [moved] = next.splice(at, 1);
    if (moved === undefined) return;
    next.splice(at + by, 0, moved);
    all.choose(next);
    announce(t('movedTo', { title, number: at + by + 1, of: ids.length }));
  };
  return (
    <ol aria-label={t(shown ? 'shown' : 'others')}>
      {told.map(({ slide, title: headline, tone, report, lost, effect, note }, at) => {
        const title = say(headline);
        // Adds `lost` only if the slide has a custom name. A generated title already names the lost
        // elements.
        const details = [slide.name && lost, effect, note].flatMap((each) =>
          each ? say(each) : [],
        );
        return (
          <li key={slide.id} className={styles['row']}>
            <span className={styles['number']}>{shown ? at + 1 : ''}</span>
            <span className={styles['words']}>
              <Checkbox
                label={title}
                checked={shown}
                onChange={(checked) =>
                  all.choose(checked ? [...ids, slide.id] : ids.filter((id) => id !== slide.id))
                }
              />
              <span className={styles['sentence']}>
                <SeverityIcon
                  severity={severityOfColour(tone)}
                  size={14}
                  label={t(`state.${report.api}`)}
                />
                <span>{details.join(' ')}</span>
              </span>
            </span>
            {shown && (
              <>
                <IconButton
                  icon={ArrowUp}
                  size="s"
                  label={t('earlier', { title })}
                  disabled={at === 0}
                  onClick={() => move(at, -1, title)}
                />
                <IconButton
                  icon={ArrowDown}
                  size="s"
                  label={t('later', { title })}
                  disabled={at === told.length - 1}
                  onClick={() => move(at, 1, title)}
                />
              </>
            )}
          </li>
        );
      })}
    </ol>
  );
}

interface Exporting {
  /** Number of the picture that is being created. 0 if there is none. */
  readonly picture: number;
  readonly run: (format: 'svg' | 'png') => Promise<void>;
}

function useSlideExport(slides: readonly Slide[]): Exporting {
  const t = useTexts(texts);
  const { session } = useWorkspace();
  const index = useTopologyIndex();
  const told = useDescribedSlides(slides);
  const theme = useTheme();
  const { language } = useText();
  const [picture, setPicture] = useState(0);
  const run = async (format: 'svg' | 'png'): Promise<void> => {
    const { notify } = session.getState();
    try {
      const input = { index, slides: told, format, theme, language };
      const result = await exportSlides(input, setPicture);
      if (result.ok) {
        const name = await downloadName(index.topology, language);
        saveFile(`${name}-presentation-${format}.zip`, result.zip, 'application/zip');
        announce(t('exported', { count: told.length }));
        for (const note of result.notes) notify('warning', note);
      } else notify('error', result.message);
    } catch (error) {
      notify('error', message(failed, { error: String(error) }));
    } finally {
      setPicture(0);
    }
  };
  return { picture, run };
}
