import { CircleDashed, PencilRuler } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { grounds } from '../../../picture/files/mermaid-look.ts';
import type { DiagramTheme } from '../../platform/mermaid-renderer.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { EmptyState } from '../../ui/empty-state.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import { Spinner } from '../../ui/spinner.tsx';
import styles from './diagram.module.css';
import { countBoxes, maxAutoDrawnBoxes } from './diagram-text.ts';
import { PictureView } from './picture-view.tsx';
import { usePicture } from './use-picture.ts';
import { texts } from './texts.ts';

export interface LivePictureProps {
  readonly text: string;
  readonly theme: DiagramTheme;
  /** The view's title. */
  readonly title: string;
}

/**
 * The picture of a Mermaid text. It keeps the last successful picture until the next one is ready.
 * A large diagram is drawn only on request.
 */
export function LivePicture({ text, theme, title }: LivePictureProps): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const boxes = countBoxes(text);
  const [wanted, setWanted] = useState<string | null>(null);
  const waits = boxes > maxAutoDrawnBoxes && wanted !== text;
  const { picture, drawing, error } = usePicture(
    boxes === 0 || waits ? null : { title, text, theme },
  );

  if (boxes === 0) {
    return <EmptyState icon={CircleDashed} title={t('nothing')} text={t('nothingText')} />;
  }
  const ask = (
    <Button variant="primary" size="s" icon={PencilRuler} onClick={() => setWanted(text)}>
      {t('draw')}
    </Button>
  );
  if (picture === null && waits) {
    return <EmptyState title={t('large', { count: boxes })} text={t('largeText')} actions={ask} />;
  }
  return (
    <div className={styles['live']}>
      {picture === null ? (
        error === null && (
          <div className={styles['waiting']}>
            <Spinner label={t('drawing')} showLabel />
          </div>
        )
      ) : (
        <PictureView
          picture={picture}
          label={t('pictureDescribed', {
            view: picture.source.title,
            count: countBoxes(picture.source.text),
          })}
          ground={grounds[picture.source.theme]}
        />
      )}
      {error !== null && (
        <div className={styles['banner']} role="alert">
          <SeverityIcon severity="error" />
          <p>
            <strong>{t('failed')}</strong> {t(picture === null ? 'failedText' : 'failedOld')}
            <span className={styles['cause']}>{say(error)}</span>
          </p>
        </div>
      )}
      {waits && picture !== null && (
        <div className={styles['banner']}>
          <SeverityIcon severity="info" />
          <p>{t('outdated', { count: boxes })}</p>
          {ask}
        </div>
      )}
      {drawing && picture !== null && (
        <span className={styles['busy']}>
          <Spinner label={t('drawing')} size={14} />
        </span>
      )}
    </div>
  );
}
