/** Version of Quorate. A test keeps it equal to package.json. */
export const toolVersion = '0.15.0';
