import { RadioGroup } from 'radix-ui';
import type { ReactElement } from 'react';
import { cx } from './cx.ts';
import type { IconComponent } from './icon.ts';
import styles from './segmented-control.module.css';

export interface Segment<T extends string> {
  value: T;
  label: string;
  /** Shorter text to show. The label stays as accessible name and tooltip. */
  short?: string | undefined;
  icon?: IconComponent | undefined;
  disabled?: boolean | undefined;
}

export interface SegmentedControlProps<T extends string> {
  /** Accessible name of the group. */
  label: string;
  segments: readonly Segment<T>[];
  value: T;
  onChange: (value: T) => void;
  /** Shows only icons. The labels are still used as accessible names and titles. */
  iconsOnly?: boolean | undefined;
  size?: 's' | 'm' | undefined;
  testId?: string | undefined;
}

/** Two to five options in a row, all visible. For screen readers, it is a radio group. */
export function SegmentedControl<T extends string>({
  label,
  segments,
  value,
  onChange,
  iconsOnly = false,
  size = 'm',
  testId,
}: SegmentedControlProps<T>): ReactElement {
  const choose = (next: string): void => {
    const segment = segments.find((candidate) => candidate.value === next);
    if (segment) onChange(segment.value);
  };
  return (
    <RadioGroup.Root
      className={cx(styles['group'], size === 's' && styles['s'])}
      aria-label={label}
      orientation="horizontal"
      value={value}
      onValueChange={choose}
      data-testid={testId}
    >
      {segments.map(({ icon: Icon, short = iconsOnly ? '' : undefined, ...segment }) => (
        <RadioGroup.Item
          key={segment.value}
          value={segment.value}
          className={styles['segment']}
          disabled={segment.disabled ?? false}
          {...(short !== undefined && { 'aria-label': segment.label, title: segment.label })}
        >
          {Icon && <Icon size={14} aria-hidden />}
          {short ?? segment.label}
        </RadioGroup.Item>
      ))}
    </RadioGroup.Root>
  );
}
