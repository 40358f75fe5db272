import type { ReactNode } from 'react';
import { isOwnComputer } from '../../../design/share/own-computer.ts';
import { pageAddress } from '../../platform/page-address.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Checkbox, type CheckboxProps } from '../../ui/checkbox.tsx';
import { texts } from './texts.ts';

/** Whether a document links to its design. It cannot if readers do not reach this page. */
export function LinkChoice({
  checked,
  onChange,
}: Pick<CheckboxProps, 'checked' | 'onChange'>): ReactNode {
  const t = useTexts(texts);
  const isDead = isOwnComputer(pageAddress());
  return (
    <Checkbox
      label={t('document.link')}
      hint={isDead ? t('document.noLink') : undefined}
      checked={!isDead && checked}
      disabled={isDead}
      onChange={onChange}
    />
  );
}
