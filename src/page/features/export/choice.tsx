import type { ReactNode } from 'react';
import type { PictureTheme } from '../../../picture/files/doc-format.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Field } from '../../ui/field.tsx';
import { SegmentedControl, type SegmentedControlProps } from '../../ui/segmented-control.tsx';
import { texts } from './texts.ts';

interface ChoiceProps<Value extends string> extends SegmentedControlProps<Value> {
  readonly hint?: string | undefined;
}

/** A row of options with a visible label. */
export function OptionRow<Value extends string>({
  hint,
  ...control
}: ChoiceProps<Value>): ReactNode {
  return (
    <Field label={control.label} hint={hint} group>
      {() => <SegmentedControl {...control} />}
    </Field>
  );
}

export interface ThemeChoiceProps {
  readonly value: PictureTheme;
  readonly onChange: (theme: PictureTheme) => void;
}

/** The colours of a picture. */
export function ThemeChoice({ value, onChange }: ThemeChoiceProps): ReactNode {
  const t = useTexts(texts);
  return (
    <OptionRow
      label={t('colours')}
      hint={value === 'both' ? t('auto') : undefined}
      value={value}
      onChange={onChange}
      segments={(['light', 'dark', 'both'] as const).map((theme) => ({
        value: theme,
        label: t(`themes.${theme}`),
      }))}
    />
  );
}
