/** The musical sign for "growing softer". */
export const ICON = `data:image/svg+xml,${encodeURIComponent('<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16"><path d="M2 4L14 8L2 12" fill="none" stroke="#888" stroke-width="1.5"/></svg>')}`;
