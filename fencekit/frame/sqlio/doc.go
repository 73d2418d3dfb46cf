// Package sqlio moves frames to and from databases through database/sql.
//
// [Query] and [Read] turn the rows of a query into a frame, and [Write] stores a frame as a table. The package imports
// no driver, so the calling program must. It is separate from frame so that programs without a database do not link
// database code.
//
// Drivers differ in what they return: the same integer may arrive as an int64, as text in bytes or as the driver's own
// type, and SQLite allows a mixture in one column. Read chooses one kind per column, or reports the row at which it
// could not.
//
// For writing, a [Dialect] describes how a database quotes names, writes parameters and names types. Names are always
// quoted and values are always passed as parameters, so neither is inserted into a statement as raw text.
//
// # Types written
//
//	frame          SQLite       PostgreSQL        MySQL
//	float64        REAL         DOUBLE PRECISION  DOUBLE
//	int64          INTEGER      BIGINT            BIGINT
//	string         TEXT         TEXT              LONGTEXT CHARACTER SET utf8mb4
//	bool           BOOLEAN      BOOLEAN           BOOLEAN
//	time.Duration  DURATION_NS  BIGINT            BIGINT
//	missing, NaN   NULL         NULL              NULL
//
// A duration is written as an integer number of nanoseconds. SQLite keeps the declared type name, so the column is read
// back as a duration. PostgreSQL and MySQL report only BIGINT, and MySQL's BOOLEAN is a small integer. To read such
// columns back with their original kinds, set ReadOptions.Kinds, for example from [KindsOf].
//
// # Types read
//
// A column has the kind that ReadOptions.Kinds requests. Otherwise the kind follows from the first word of the driver's
// type name, ignoring case, as in the table. For an expression or an unlisted type, it follows from the values.
//
//	float64        REAL, FLOAT, DOUBLE, FLOAT4, FLOAT8, BINARY_FLOAT, BINARY_DOUBLE, NUMERIC, DECIMAL, DEC, NUMBER
//	int64          INT, INTEGER, TINYINT, SMALLINT, MEDIUMINT, BIGINT, INT2, INT4, INT8, SERIAL, SMALLSERIAL, BIGSERIAL,
//	               YEAR
//	bool           BOOL, BOOLEAN, and the one byte that MySQL gives for BIT(1)
//	string         TEXT, TINYTEXT, MEDIUMTEXT, LONGTEXT, CHAR, CHARACTER, BPCHAR, VARCHAR, NCHAR, NVARCHAR, VARCHAR2,
//	               NVARCHAR2, CLOB, NCLOB, UUID, JSON, JSONB, XML, ENUM, INTERVAL
//	time.Duration  DURATION_NS
//
// Decimal text in a numeric column is rounded to the nearest float64; request strings if you need every digit. The
// declared type says how to interpret a value, but does not convert a value of another type: SQLite's 2.5 in an INTEGER
// column stays 2.5. A column with both integers and floats is a float column, provided that every integer has an exact
// float64. Any other mixture is an error that names the column, the row and both types. Rows are counted from 0, as in
// package frame.
//
// A time.Time becomes RFC 3339 text, with its fractional seconds, in the location that the driver gave it. Bytes become
// a string if they are UTF-8. A column with only NULLs or no rows gets the kind of its declared type or of the driver's
// scan type, and is otherwise a string column.
//
// # Limits
//
// A frame's caption and Meta are not stored. Tables are unordered, so write a column to sort by if row order matters.
// SQLite and MySQL drop the sign of a zero. PostgreSQL text cannot hold NUL, and MySQL's DOUBLE cannot hold infinity.
// Write refuses these values, and text that is not UTF-8, before it writes anything.
//
// A written table has no keys or indexes, and Replace drops those of the old table. If the connection is lost during
// the commit, the error does not say whether the commit succeeded. With a storage engine that has no transactions, such
// as MyISAM, appended rows remain after an error.
//
// MySQL commits at every CREATE TABLE, so a new table T is filled under the name sqlio_new_T and renamed when it is
// complete. Replace renames the old table to sqlio_old_T and then drops it. A name longer than MySQL's 64 characters is
// truncated and ends in a hash. Do not use such names for your own tables. A killed program can leave these tables
// behind. The next Replace drops sqlio_old_T, whose rows were already replaced. A leftover sqlio_new_T blocks every
// Create and Replace of T until you drop it, because another program might still be filling it.
//
// A temporary table hides a table of the same name from its connection. In SQLite, Write uses the given schema, main by
// default. PostgreSQL uses the temporary table if no schema is given. In MySQL, a temporary table has the same schema
// as the table that it hides, and Append adds the rows to the temporary one.
package sqlio
