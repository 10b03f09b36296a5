import { isLabelValue } from '../model/columns';
import { Schema } from '../model/schema';
import { isEmptyType } from '../model/values';

/** Which control a type has. */
export type ControlKind = 'line' | 'lines' | 'choice' | 'switch' | 'pick' | 'bits' | 'many' | 'secret';

const LONG_TEXT = 256;

export function controlKind(schema: Schema): ControlKind {
  if (schema['x-yang-kind'] === 'leaf-list') return 'many';
  if (schema['x-yang-secret']) return 'secret';
  if (schema['x-yang-kind'] === 'anydata' || schema['x-yang-type'] === 'binary') return 'lines';
  if (schema['x-yang-bits']) return 'bits';
  if (isPicked(schema)) return 'pick';
  if (schema.type === 'boolean' || isEmptyType(schema)) return 'switch';
  if (schema.enum) return 'choice';
  if (isUrl(schema) || isLabelValue(schema)) return 'line';
  return (schema.maxLength ?? 0) > LONG_TEXT ? 'lines' : 'line';
}

/** It may be long, and still has one line. */
function isUrl(schema: Schema): boolean {
  return !!schema['x-hint']?.calls || !!schema['x-yang-path']?.endsWith('/url') || /^[^/]*https\??[^/]*:\\?\/\\?\//.test(schema.pattern ?? '');
}

/** Whether the server knows which values there are, and they are not in the schema. */
function isPicked(schema: Schema): boolean {
  return !!schema['x-hint']?.pick || !!schema['x-yang-leafref'] || !!schema['x-refers-to-model'] || !!schema['x-yang-base'] || !!schema.anyOf?.some(member => !schema.type && isPicked(member));
}
