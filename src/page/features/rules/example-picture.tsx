/* oxlint-disable jsx-a11y/no-noninteractive-tabindex -- what scrolls has to be reachable by keyboard */
import { useMemo, type ReactNode } from 'react';
import { drawExample } from '../../../help/rule-pages/draw-example.ts';
import type { DesignExample } from '../../../help/rule-pages/example.ts';
import { PictureImage } from '../../platform/react/picture-image.tsx';
import { useTheme } from '../../platform/react/theme.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import styles from './rules.module.css';
import { texts } from './texts.ts';

export interface ExamplePictureProps {
  readonly heading: string;
  readonly example: DesignExample;
  readonly tone: 'bad' | 'good';
}

/** The picture of a rule's example design, which comes from the rule's tests. */
export function ExamplePicture({ heading, example, tone }: ExamplePictureProps): ReactNode {
  const t = useTexts(texts);
  const { language } = useText();
  const theme = useTheme();
  const picture = useMemo(
    () => drawExample(example, tone, { language, theme }),
    [example, tone, language, theme],
  );
  return (
    <section className={styles['picture']} aria-label={t('region', { heading })} tabIndex={0}>
      <PictureImage picture={picture} alt={heading} />
    </section>
  );
}
