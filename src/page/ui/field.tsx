import { useId, type ReactElement, type ReactNode } from 'react';
import { cx } from './cx.ts';
import styles from './field.module.css';
import { SeverityIcon } from './severity-icon.tsx';
import hidden from './visually-hidden.module.css';

/** Props that connect a control with its label, hint and error. */
export interface FieldControlProps {
  id: string;
  'aria-describedby': string | undefined;
  'aria-invalid': boolean | undefined;
}

/** Texts that all form controls have in common. */
export interface FieldText {
  label: string;
  /** A word after the label, e.g. "optional". */
  labelNote?: string | undefined;
  hint?: ReactNode;
  /** Why the value is wrong. Screen readers announce it. */
  error?: string | undefined;
  /** `row`: label next to the control. `bare`: no visible label, for cells below a table header. */
  layout?: 'stack' | 'row' | 'bare' | undefined;
}

export interface FieldProps extends FieldText {
  /** Whether the control is a group, which is labelled with `aria-labelledby`. */
  group?: boolean | undefined;
  children: (control: FieldControlProps, labelId: string) => ReactNode;
}

/**
 * A control with its label above, and its hint and error below, connected for assistive technology.
 */
export function Field({
  label,
  labelNote,
  hint,
  error,
  layout = 'stack',
  group = false,
  children,
}: FieldProps): ReactElement {
  const id = useId();
  const [labelId, hintId, errorId] = [`${id}-label`, `${id}-hint`, `${id}-error`];
  const hasHint = hint !== undefined && hint !== null;
  const hasError = error !== undefined && error !== '';
  const describedBy = [hasError && errorId, hasHint && hintId].filter(Boolean).join(' ');
  const text = (
    <>
      {label}
      {labelNote !== undefined && <span className={styles['optional']}> {labelNote}</span>}
    </>
  );
  return (
    <div className={cx(styles['field'], layout === 'row' && styles['row'])}>
      {group ? (
        <span id={labelId} className={styles['label']}>
          {text}
        </span>
      ) : (
        <label
          id={labelId}
          htmlFor={id}
          className={layout === 'bare' ? hidden['hidden'] : styles['label']}
        >
          {text}
        </label>
      )}
      <div className={styles['control']}>
        {children(
          {
            id,
            'aria-describedby': describedBy === '' ? undefined : describedBy,
            'aria-invalid': hasError || undefined,
          },
          labelId,
        )}
      </div>
      <div id={errorId} className={styles['error']} aria-live="polite">
        {hasError && (
          <span className={styles['message']}>
            <SeverityIcon severity="error" size={13} className={styles['mark']} />
            <span>{error}</span>
          </span>
        )}
      </div>
      {hasHint && (
        <div id={hintId} className={styles['hint']}>
          {hint}
        </div>
      )}
    </div>
  );
}
