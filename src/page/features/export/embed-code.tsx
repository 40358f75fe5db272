import { Copy } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { message, type Localized } from '../../../design/model/message.ts';
import type { PictureTheme } from '../../../picture/files/doc-format.ts';
import { embedCode, type Embedded, type EmbedChoice } from '../../../design/share/embed-code.ts';
import { useCopyText } from '../../platform/react/copy-text.ts';
import { useLanguage } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { Select } from '../../ui/select.tsx';
import { TextField } from '../../ui/text-field.tsx';
import { OptionRow, ThemeChoice } from './choice.tsx';
import { ExportTab } from './export-tab.tsx';
import { PublishedPreview } from './published-preview.tsx';
import { texts } from './texts.ts';

const sizes = {
  small: { width: 480, height: 320 },
  medium: { width: 800, height: 500 },
  large: { width: 1200, height: 700 },
  wide: { width: '100%', height: 500 },
} satisfies Record<string, Pick<EmbedChoice, 'width' | 'height'>>;
type Size = keyof typeof sizes;
const sizeNames: readonly Size[] = ['small', 'medium', 'large', 'wide'];

const copied: Localized = { en: 'Embed code copied.' };

export interface EmbedCodeProps extends Embedded {
  /** Shown above the preview. */
  readonly children: ReactNode;
}

/** HTML code that embeds the design in another page, with its options. */
export function EmbedCode({ children, ...embedded }: EmbedCodeProps): ReactNode {
  const t = useTexts(texts);
  const copy = useCopyText();
  const [form, setForm] = useState<EmbedChoice['form']>('iframe');
  const [size, setSize] = useState<Size>('medium');
  const [theme, setTheme] = useState<PictureTheme>('both');
  const [language, setLanguage] = useState<'reader' | 'en' | 'zh'>('reader');
  const code = embedCode(embedded, {
    form,
    ...sizes[size],
    theme: theme === 'both' ? null : theme,
    language: language === 'reader' ? null : language,
  });
  // A link opens the design without the simulation, and an embedded one shows all of it.
  const reader = useLanguage();
  return (
    <ExportTab
      options={
        <>
          <OptionRow
            label={t('embed.form')}
            segments={[
              { value: 'iframe', label: t('embed.forms.iframe') },
              { value: 'component', label: t('embed.forms.component') },
            ]}
            value={form}
            onChange={setForm}
          />
          <Select
            label={t('embed.size')}
            options={sizeNames.map((value) => ({ value, label: t(`embed.sizes.${value}`) }))}
            value={size}
            onChange={setSize}
          />
          <ThemeChoice value={theme} onChange={setTheme} />
          <Select
            label={t('embed.language')}
            options={[
              { value: 'reader', label: t('embed.languages.reader') },
              { value: 'en', label: 'English' },
              { value: 'zh', label: '简体中文' },
            ]}
            value={language}
            onChange={setLanguage}
          />
        </>
      }
      actions={
        <Button icon={Copy} onClick={() => copy(code, message(copied))}>
          {t('embed.copy')}
        </Button>
      }
    >
      {children}
      <PublishedPreview
        options={{ language: language === 'reader' ? reader : language, theme }}
        width={sizes[size].width}
      />
      <TextField
        label={t('embed.code')}
        hint={t('embed.text')}
        mono
        readOnly
        rows={4}
        value={code}
        onChange={() => undefined}
      />
    </ExportTab>
  );
}
