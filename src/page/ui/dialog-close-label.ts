import { createContext } from 'react';

/** Accessible name of the button that closes a dialog. The page sets it before it loads dialogs. */
export const DialogCloseLabel = createContext('Close');
