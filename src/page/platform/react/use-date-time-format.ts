import { useMemo } from 'react';
import { useLanguage } from './workspace.tsx';

/** Returns a formatter for a date and time, such as `24 Dec 2026, 05:34`. */
export function useDateTimeFormat(): (time: number | Date) => string {
  const language = useLanguage();
  return useMemo(() => {
    const format = new Intl.DateTimeFormat(language === 'en' ? 'en-GB' : language, {
      dateStyle: 'medium',
      timeStyle: 'short',
    });
    return (time) => format.format(time);
  }, [language]);
}
