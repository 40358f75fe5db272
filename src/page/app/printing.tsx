import { useEffect, useState, type ComponentType, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { loadAllTexts } from './languages.ts';

/** Renders the printable version while the browser prints, however printing was started. */
export function Printing(): ReactNode {
  const [Printed, setPrinted] = useState<ComponentType | null>(null);
  const [printing, setPrinting] = useState(false);
  useEffect(() => {
    // Preload it, because the browser does not wait for downloads when it prints.
    const soon = setTimeout(() => {
      Promise.all([import('../features/print/printed-design.tsx'), loadAllTexts()]).then(
        ([{ PrintedDesign }]) => setPrinted(() => PrintedDesign),
        () => undefined,
      );
    }, 1000);
    const begin = (): void => flushSync(() => setPrinting(true));
    const end = (): void => setPrinting(false);
    addEventListener('beforeprint', begin);
    addEventListener('afterprint', end);
    return () => {
      clearTimeout(soon);
      removeEventListener('beforeprint', begin);
      removeEventListener('afterprint', end);
    };
  }, []);
  return printing && Printed !== null && <Printed />;
}
