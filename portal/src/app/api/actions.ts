import { inject, Injectable } from '@angular/core';
import { formatPath, Path } from '../model/path';
import { Schema } from '../model/schema';
import { Http } from './http';
import { url } from './url';

/** A YANG action of one node, or an RPC. */
export interface NodeAction {
  target: string;
  name: string;
  /** Of the node, and then the name. */
  path: string;
  input: Schema;
  output: Schema;
}

/** What nodes can do. A call is no change: it takes effect at once. */
@Injectable({ providedIn: 'root' })
export class Actions {
  private readonly http = inject(Http);

  /** Those of a node that this person may call, and that something implements. */
  async callable(target: string, node: Path, signal?: AbortSignal): Promise<NodeAction[]> {
    const { actions } = await this.http.get(url('/api/v1/targets/{target}/actions', { target }), { path: formatPath(node) }, signal);
    return actions
      .filter(one => one['may-call'] && one.implemented)
      .map(({ name, path, input, output }) => ({ target, name, path, input: input as Schema, output: output as Schema }));
  }

  /** Answers with the output. A call that needs a second person becomes a request, which its problem names. */
  async call(target: string, path: string, input: object): Promise<Record<string, unknown>> {
    return (
      await this.http.send<Record<string, unknown>>('POST', url('/api/v1/targets/{target}/actions', { target }), {
        query: { path },
        body: input,
        headers: { Prefer: 'request-approval' },
      })
    ).body;
  }
}
