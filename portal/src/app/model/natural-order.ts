/** Compares names as people do: switch-2 comes before switch-10. */
export const naturalOrder: (one: string, other: string) => number = new Intl.Collator('en', { numeric: true }).compare;
