/** The selector of the targets that have a label. */
export function labelSelector({ name, value }: { name: string; value: string }): string {
  return `${name}=${/^[\w.-]+$/.test(value) ? value : JSON.stringify(value)}`;
}
