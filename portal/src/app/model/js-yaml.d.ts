/** The part of the library that is used. */
declare module 'js-yaml' {
  export const FAILSAFE_SCHEMA: unknown;
  export function load(
    text: string,
    options: { schema: unknown; listener: (event: 'open' | 'close', state: { line: number; result: unknown }) => void },
  ): unknown;
}
