/** What a workflow adds to the comment of each of its changes: its name, its instance, and who has started it. */
const WORKFLOW_RUN = / \((\S+) ([0-9a-f]{20}) for ([^()]+)\)$/;

/** A comment as a title, which has no identifier of a workflow's instance. */
export function asTitle(comment = ''): string {
  return comment.replace(WORKFLOW_RUN, '').replace(/ by (\w+) [0-9a-f]{20}\b/, ' by its $1');
}

/** The run of a workflow that has written a comment. */
export function runOf(comment = ''): { workflow: string; id: string; by: string } | undefined {
  const [, workflow, id, by] = comment.match(WORKFLOW_RUN) ?? [];
  return id ? { workflow, id, by } : undefined;
}
