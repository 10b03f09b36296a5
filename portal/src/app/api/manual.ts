/** The address of the manual. The server names it in the page, if it has one. */
export const MANUAL = document.querySelector('link[rel=help]')?.getAttribute('href') ?? undefined;
