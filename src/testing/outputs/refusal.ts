import { UnprintableError } from '../../format/text.ts';

/** Returns the printed text, or `refused` for an `UnprintableError`. Other errors are thrown. */
export function resultOrRefusal<T>(print: () => T): T | 'refused' {
  try {
    return print();
  } catch (error) {
    if (error instanceof UnprintableError) return 'refused';
    throw error;
  }
}
