/** A billing service with four classic bugs, each with a fix. */
package com.example.billing;
