import type { ReactElement } from 'react';
import type { FieldText } from '../ui/field.tsx';
import { DraftField } from './draft-field.tsx';
import type { WriteResult } from './draft.ts';
import { readTypedNumber, steppedNumber, type NumberLimits } from './typed-number.ts';

export interface NumberFieldProps extends FieldText, NumberLimits {
  /** `null` if the field is empty. */
  readonly value: number | null;
  readonly write: (value: number | null) => WriteResult | void;
  readonly unit?: string | undefined;
  readonly placeholder?: string | undefined;
  readonly testId?: string | undefined;
}

/** A `DraftField` for a number. In an empty field, the arrow keys start at the placeholder's number. */
export function NumberField(props: NumberFieldProps): ReactElement {
  const { value, write, min, max, step = 1, isBounded = false, unit, ...rest } = props;
  const limits = { min, max, step, isBounded };
  return (
    <DraftField
      {...rest}
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a number input hides invalid text
      role="spinbutton"
      inputMode={step % 1 === 0 ? 'numeric' : 'decimal'}
      aria-valuenow={value ?? undefined}
      aria-valuemin={min}
      aria-valuemax={max}
      after={unit}
      value={value?.toString() ?? ''}
      stepped={(text, key) => {
        const { number } = readTypedNumber(text, limits);
        if (number === undefined) return undefined;
        const usual = readTypedNumber(rest.placeholder ?? '', limits).number;
        return steppedNumber(number ?? usual ?? min ?? 0, key, limits);
      }}
      write={(text) => {
        const { number, problem } = readTypedNumber(text, limits);
        return problem ?? write(number) ?? undefined;
      }}
    />
  );
}
